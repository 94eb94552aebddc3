/** Turns text, HTML, Word, Excel and PDF files into plain text with one paragraph, heading or table row a line. */
@NullMarked
package org.bandeng.knowledge.reader;

import org.jspecify.annotations.NullMarked;
