package org.bandeng.inbox.web;

import java.util.List;

/** A chapter of the manual as HTML, with its entries in the table of contents. */
public record ManualChapter(String title, List<Section> sections, String html) {

    /** One task of a chapter. */
    public record Section(String id, String title) {}
}
