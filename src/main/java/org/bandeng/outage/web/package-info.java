/** The pages of outages, and the form for announcements, which shares their choice of places. */
@NullMarked
package org.bandeng.outage.web;

import org.jspecify.annotations.NullMarked;
