package org.bandeng.reporting;

import java.util.List;

/**
 * A finished report: every word and figure, without layout. The page and the Word file both show it, so they cannot differ.
 *
 * @param signOff the lines at the bottom right
 */
public record WorkReport(String title, String subtitle, List<Block> blocks, List<String> signOff) {

    /** Returns the blocks of one kind in their order. */
    public <B extends Block> List<B> all(Class<B> kind) {
        return blocks.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
