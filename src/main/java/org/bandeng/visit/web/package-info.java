/** The list of people who are visited. */
@NullMarked
package org.bandeng.visit.web;

import org.jspecify.annotations.NullMarked;
