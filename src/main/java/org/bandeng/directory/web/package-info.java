/** The pages of places, households and staff, and their imports. */
@NullMarked
package org.bandeng.directory.web;

import org.jspecify.annotations.NullMarked;
