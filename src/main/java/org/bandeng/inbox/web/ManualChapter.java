package org.bandeng.inbox.web;

import java.util.List;

/**
 * A chapter of the manual as HTML, with its entries in the table of contents.
 *
 * @param name the last part of its address
 */
public record ManualChapter(String name, String title, List<Section> sections, String html) {

    /**
     * One task of a chapter.
     *
     * @param aliases its further anchors, which the table of contents keeps for the help links of earlier releases
     */
    public record Section(String id, String title, List<String> aliases) {}
}
