/** The statistics page and the weekly report. */
@NullMarked
package org.bandeng.statistics.web;

import org.jspecify.annotations.NullMarked;
