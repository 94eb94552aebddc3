/** The pages of topics, for staff and for residents. */
@NullMarked
package org.bandeng.topic.web;

import org.jspecify.annotations.NullMarked;
