/** The lists that the pickers load while somebody types. */
@NullMarked
package org.bandeng.inbox.picker.web;

import org.jspecify.annotations.NullMarked;
