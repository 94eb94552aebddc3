/** The page that loads the sample month. */
@NullMarked
package org.bandeng.sample.web;

import org.jspecify.annotations.NullMarked;
