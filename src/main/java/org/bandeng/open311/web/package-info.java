/** The GeoReport v2 endpoints and their formats. */
@NullMarked
package org.bandeng.open311.web;

import org.jspecify.annotations.NullMarked;
