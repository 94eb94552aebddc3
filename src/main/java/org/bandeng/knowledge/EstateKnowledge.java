package org.bandeng.knowledge;

import java.util.List;
import org.bandeng.community.Owner;
import org.bandeng.nlu.passage.Passage;

/**
 * What the office knows in one estate, apart from its documents.
 *
 * @param owners those whose documents hold there, the nearest first
 * @param standing the facts and the office's own FAQ entries, which are the same for every question
 * @param likely what the bot would answer by itself, which may not fit the question
 */
public record EstateKnowledge(List<Owner> owners, List<Item> standing, List<Item> likely) {

    /** A passage, and whose word it is. */
    public record Item(Passage passage, Owner owner) {

        /** @param about what it answers, which a resident is not shown; may be empty */
        public static Item of(String about, FoundAnswer answer) {
            return new Item(new Passage(answer.source(), "", answer.text(), about, ""), answer.owner());
        }
    }
}
