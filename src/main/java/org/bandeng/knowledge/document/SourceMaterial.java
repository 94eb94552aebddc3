package org.bandeng.knowledge.document;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.interpreter.llm.ChatRequest;
import org.bandeng.knowledge.EstateKnowledge;
import org.bandeng.knowledge.EstateKnowledge.Item;

/**
 * What a language model reads to answer a question.
 *
 * @param standing the same for every question in an estate, so that providers cache it; the nearest owner's come first
 * @param found the passages for this question, the best first
 */
record SourceMaterial(List<Item> standing, List<Item> found) {

    /** Half of the context. The rest is for the instructions, the question, its passages and the answer. */
    private static final int STANDING_TOKENS = 4_096;

    /** A passage's number and the JSON around it. */
    private static final int TOKENS_AROUND = 12;

    /**
     * Takes the facts and the short documents whole, as long as there is room. Of the others, it takes the related passages.
     *
     * @param related those of all owners' documents, the best first
     */
    static SourceMaterial of(
            EstateKnowledge known, DocumentIndexes documents, List<Item> related, Predicate<Item> readable) {
        Stream<List<Item>> shortDocuments = known.owners().stream()
                .flatMap(owner -> documents.shortDocumentsOf(owner).stream()
                        .map(passages -> passages.stream()
                                .filter(passage -> !passage.hasUnreadableFigure())
                                .map(passage -> new Item(passage, owner))
                                .toList()));
        List<Item> standing = new ArrayList<>();
        int room = STANDING_TOKENS;
        for (List<Item> whole : Stream.concat(known.standing().stream().map(List::of), shortDocuments)
                .toList()) {
            List<Item> allowed = whole.stream().filter(readable).toList();
            int tokens = allowed.stream().mapToInt(SourceMaterial::tokensOf).sum();
            if (tokens <= room) {
                standing.addAll(allowed);
                room -= tokens;
            }
        }
        standing.sort(Comparator.comparingInt(item -> known.owners().indexOf(item.owner())));
        Set<String> given = standing.stream().map(item -> item.passage().text()).collect(Collectors.toSet());
        return new SourceMaterial(
                standing,
                Stream.concat(known.likely().stream(), related.stream())
                        .filter(item -> readable.test(item)
                                && !given.contains(item.passage().text()))
                        .distinct()
                        .toList());
    }

    private static int tokensOf(Item item) {
        return ChatRequest.tokensIn(item.passage().source() + item.passage().quotation()) + TOKENS_AROUND;
    }

    /** Returns the items in the order of their numbers. */
    List<Item> all() {
        return Stream.concat(standing.stream(), found.stream()).toList();
    }

    /** Returns a copy without the item that matters least. */
    SourceMaterial shorter() {
        return found.isEmpty()
                ? new SourceMaterial(standing.subList(0, standing.size() - 1), found)
                : new SourceMaterial(standing, found.subList(0, found.size() - 1));
    }
}
