/** The residents' own pages. */
@NullMarked
package org.bandeng.portal.web;

import org.jspecify.annotations.NullMarked;
