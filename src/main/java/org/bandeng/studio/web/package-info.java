/** The pages of the script editor. */
@NullMarked
package org.bandeng.studio.web;

import org.jspecify.annotations.NullMarked;
