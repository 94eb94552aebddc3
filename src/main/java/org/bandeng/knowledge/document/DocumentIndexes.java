package org.bandeng.knowledge.document;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bandeng.community.Owner;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.nlu.passage.PassageIndex;
import org.bandeng.nlu.passage.SearchResult;

/** The passages of the valid documents. Each owner's are searched by themselves, so that two estates' fees are no rivals. */
public final class DocumentIndexes {

    private static final PassageIndex EMPTY = new PassageIndex(List.of());

    /** A notice or a fee table of about two pages. */
    private static final int LONGEST_SHORT_DOCUMENT = 1_500;

    private final Map<Owner, PassageIndex> byOwner;
    private final Map<Owner, List<List<Passage>>> shortDocuments;

    DocumentIndexes(List<Document> documents) {
        byOwner = documents.stream()
                .collect(Collectors.groupingBy(
                        Document::owner,
                        Collectors.flatMapping(
                                document -> document.passages().stream(),
                                Collectors.collectingAndThen(Collectors.toList(), PassageIndex::new))));
        shortDocuments = documents.stream()
                .filter(document -> document.content().length() <= LONGEST_SHORT_DOCUMENT)
                .sorted(Comparator.comparingLong(Document::id).reversed())
                .collect(Collectors.groupingBy(
                        Document::owner, Collectors.mapping(Document::passages, Collectors.toList())));
    }

    public Set<Owner> owners() {
        return Collections.unmodifiableSet(byOwner.keySet());
    }

    public PassageIndex of(Owner owner) {
        return byOwner.getOrDefault(owner, EMPTY);
    }

    /** Returns the passages of each of an owner's short documents, the newest document first. */
    List<List<Passage>> shortDocumentsOf(Owner owner) {
        return shortDocuments.getOrDefault(owner, List.of());
    }

    /** Returns what the bot would quote: the sure passage of the first owner whose documents cover the question. */
    public Optional<Passage> find(List<Owner> owners, String question) {
        return owners.stream()
                .map(owner -> of(owner).search(question))
                .filter(result -> result.disputed() || result.passage().isPresent())
                .findFirst()
                .flatMap(SearchResult::passage);
    }

    /** Runs a ranked search for some owners. */
    List<Passage> search(List<Owner> owners, int limit, Function<PassageIndex, List<Passage>> search) {
        return byRank(owners.stream().map(this::of).map(search).toList(), limit);
    }

    /** Takes the best of each list, then the second best, and so on. */
    static <T> List<T> byRank(List<List<T>> found, int limit) {
        return IntStream.range(0, limit)
                .boxed()
                .flatMap(rank ->
                        found.stream().flatMap(each -> each.stream().skip(rank).limit(1)))
                .limit(limit)
                .toList();
    }
}
