/** The pages of the set-up guide. */
@NullMarked
package org.bandeng.setup.web;

import org.jspecify.annotations.NullMarked;
