/** The statistics page, the exports of tickets and the work report. */
@NullMarked
package org.bandeng.reporting.web;

import org.jspecify.annotations.NullMarked;
