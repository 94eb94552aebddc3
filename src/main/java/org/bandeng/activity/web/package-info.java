/** The pages of activities. */
@NullMarked
package org.bandeng.activity.web;

import org.jspecify.annotations.NullMarked;
