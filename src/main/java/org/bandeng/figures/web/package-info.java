/** The figures and the weekly report. */
@NullMarked
package org.bandeng.figures.web;

import org.jspecify.annotations.NullMarked;
