/** Downloads of pictures, voices and videos. */
@NullMarked
package org.bandeng.media.web;

import org.jspecify.annotations.NullMarked;
