/** The pages on which staff add, read, replace and delete documents. */
@NullMarked
package org.bandeng.knowledge.web;

import org.jspecify.annotations.NullMarked;
