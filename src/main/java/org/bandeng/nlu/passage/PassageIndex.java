package org.bandeng.nlu.passage;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.nlu.TextVector;
import org.bandeng.nlu.TextVectorizer;

/**
 * Searches passages. A wrong quotation is worse than none, so a passage is sure only if it names nearly all that the question
 * names, has the kind of fact that is asked for, and has no rival. The thresholds were set by measurement (docs/measurements.md).
 */
public final class PassageIndex {

    /** The share of the question's subject that a sure passage has, together with its heading and title. */
    private static final double SURE = 0.85;

    /** A single character, such as 水, names no subject. */
    private static final int MIN_SUBJECT = 2;

    /** Passages of one document that fit equally well are quoted together, such as the rows for two kinds of parking. */
    private static final int MAX_JOINED = 8;

    /** A passage of another document that announces a change needs only this share of the subject to be a rival. */
    private static final double RIVAL = 0.5;

    /** A language model reads passages that have this share of the subject. */
    private static final double RELATED = 0.3;

    /** A section up to this length is quoted whole if the words of a question are spread over it. */
    private static final int SHORT_SECTION = 240;

    /** So many characters of a document tell its topic to a question that asks for no kind of fact. */
    private static final int BEGINNING = 600;

    /** Each document is compared with each other one. More than this many rather mean that the question is vague. */
    private static final int MAX_COMPARED = 12;

    private static final int COMPARED_BY_MEANING = 30;

    private static final Pattern BETWEEN_ITEMS =
            Pattern.compile("[^\\p{L}]+|(?:每|一次|的?(?:人工费|价格|费))\\p{L}*+(?=:?[0-9])");
    private static final Vocabulary VOCABULARY = Vocabulary.SHIPPED;

    /** The lines that say whom and what a whole notice concerns. */
    private static final Pattern SCOPE = Pattern.compile("对象|范围|区域|人群");

    private final List<IndexedPassage> passages;
    private final Map<String, List<Passage>> documents;
    private final Map<String, String> scopes = new HashMap<>();
    private final Map<String, String> beginnings = new HashMap<>();
    private final Map<Passage, IndexedPassage> sections = new HashMap<>();

    private record Scored(IndexedPassage indexed, double score) {
        Passage passage() {
            return indexed.passage();
        }
    }

    public PassageIndex(List<Passage> passages) {
        this.passages = passages.stream().distinct().map(IndexedPassage::of).toList();
        this.documents = passages.stream().distinct().collect(Collectors.groupingBy(Passage::source));
        for (IndexedPassage each : this.passages) {
            String source = each.passage().source();
            beginnings.merge(source, each.own(), (all, more) -> all.length() > BEGINNING ? all : all + "\n" + more);
            boolean opens = !scopes.containsKey(source)
                    && each.passage().text().endsWith("。")
                    && !each.passage().isRow();
            scopes.merge(source, opens || SCOPE.matcher(each.label()).find() ? each.body() + "\n" : "", String::concat);
        }
        documents.values().forEach(this::addSections);
    }

    private void addSections(List<Passage> document) {
        for (List<Passage> parts : document.stream()
                .filter(each -> !each.isRow())
                .collect(Collectors.groupingBy(Passage::heading))
                .values()) {
            Passage whole = Passage.join(parts);
            if (parts.size() > 1 && whole.text().length() <= SHORT_SECTION) {
                IndexedPassage section = IndexedPassage.of(whole);
                parts.forEach(part -> sections.put(part, section));
            }
        }
    }

    public boolean isEmpty() {
        return passages.isEmpty();
    }

    /** Finds the passage that surely answers a question. */
    public Optional<Passage> find(String question) {
        return search(question).passage();
    }

    /** Returns the passages that share most words with a question, sure or not, for staff to read. */
    public List<Passage> closest(String question, int limit) {
        return Bm25.rank(passages, question, limit);
    }

    /** Looks for the question's own words, then for their paraphrases in a passage, and then in a short section. */
    public SearchResult search(String question) {
        QuestionTerms terms = new QuestionTerms(question);
        if (terms.writtenSize() < MIN_SUBJECT) {
            return SearchResult.NONE;
        }
        ColloquialQuestion spoken = new ColloquialQuestion(question, terms);
        return best(terms, each -> score(terms, each))
                .or(() -> best(
                        terms,
                        each -> spoken.score(
                                each,
                                (terms.hasAspects() ? scopes : beginnings)
                                        .getOrDefault(each.passage().source(), ""))))
                .or(() -> best(terms, each -> {
                    IndexedPassage section = sections.get(each.passage());
                    boolean unrelated =
                            terms.asksForFigure() && each.passage().heading().isEmpty();
                    return section == null || unrelated || terms.needsOneSentence() ? 0 : spoken.score(section, "");
                }))
                .or(() -> passages.stream()
                                .anyMatch(each -> Amendments.isFormerRow(each.passage()) && score(terms, each) > 0)
                        ? SearchResult.DISPUTED
                        : SearchResult.NONE);
    }

    /**
     * Finds the passage that surely answers a follow-up question.
     *
     * @param earlier the question that names the subject; empty if all passages are about it
     */
    public Optional<Passage> findFollowUp(String earlier, String question) {
        return searchFollowUp(earlier, question).passage();
    }

    /** Like {@link #findFollowUp}, and tells a dispute too. */
    public SearchResult searchFollowUp(String earlier, String question) {
        QuestionTerms terms = new QuestionTerms(question);
        // 地下的呢 takes the subject of 地面停车费多少, but not its side.
        QuestionTerms subject = new QuestionTerms(
                VOCABULARY.contradict(VOCABULARY.canonical(earlier), terms.text())
                        ? VOCABULARY.withoutSides(VOCABULARY.canonical(earlier))
                        : earlier);
        if ((terms.size() < MIN_SUBJECT && !terms.hasAspects())
                || (!earlier.isEmpty() && subject.size() < MIN_SUBJECT)) {
            return SearchResult.NONE;
        }
        return best(
                terms,
                each -> subject.coverageBy(each.whole()) >= SURE && !each.contradicts(subject.text())
                        ? score(terms, each)
                        : 0);
    }

    /**
     * Finds the passage about the thing that a report names, such as its row in a fee table.
     *
     * @param aspect what is asked for: {@code cost} or {@code presence}
     */
    public SearchResult searchForReport(String report, String aspect) {
        String words = VOCABULARY.canonical(report);
        Pattern answered = VOCABULARY.aspectNamed(aspect).answered();
        List<Scored> fitting = scored(each -> VOCABULARY.isWorkFor(each.own(), words)
                        && answered.matcher(each.plain()).find()
                        && !each.contradicts(words)
                ? longestItemIn(words, each.passage())
                : 0);
        List<Scored> best = top(fitting, Scored::score);
        if (best.isEmpty()) {
            return SearchResult.NONE;
        }
        Passage first = best.get(0).passage();
        QuestionTerms terms = new QuestionTerms(first.item() + (aspect.equals("cost") ? "多少钱" : "留人"));
        List<Scored> agreed = withoutEchoes(terms, best);
        return hasRival(terms, agreed.get(0).indexed, agreed) ? SearchResult.DISPUTED : quote(agreed, terms);
    }

    private static int longestItemIn(String report, Passage passage) {
        return BETWEEN_ITEMS
                .splitAsStream(VOCABULARY.withoutIncidental(
                        VOCABULARY.canonical(passage.isRow() ? passage.item() : passage.text())))
                .map(item -> VOCABULARY.withoutSides(VOCABULARY.withoutWork(item)))
                .filter(item -> report.contains(item) && new QuestionTerms(item).size() >= MIN_SUBJECT)
                .mapToInt(String::length)
                .max()
                .orElse(0);
    }

    private double score(QuestionTerms asked, IndexedPassage each) {
        if (asked.coverageBy(each.whole()) < RELATED) {
            return 0;
        }
        QuestionTerms terms = asked.forItem(each.item(), each.above());
        boolean labelled = terms.isNamedBy(each.label());
        // 时间：12月28日 is the time of what the notice's first lines tell, if the title names a part of that.
        String context = labelled && !terms.needsOneSentence() && terms.coverageBy(each.above()) >= RELATED
                ? each.above() + "\n" + scopes.getOrDefault(each.passage().source(), "")
                : each.above();
        if (!terms.isCoveredBy(context + "\n" + each.body(), SURE)
                || !terms.isAnsweredBy(each.plain(), each.label())
                || each.contradicts(terms.text())) {
            return 0;
        }
        boolean stated = !terms.asksForFigure()
                || each.statements(terms).stream().anyMatch(part -> terms.isCoveredBy(context + "\n" + part, SURE));
        return stated ? 1 + (labelled ? 1 : 0) + (terms.coverageBy(each.above()) >= SURE ? 0.5 : 0) : 0;
    }

    private SearchResult best(QuestionTerms terms, ToDoubleFunction<IndexedPassage> score) {
        List<Scored> fitting = withoutEchoes(terms, withoutOtherItems(terms, scored(score)));
        List<Scored> best = top(fitting, Scored::score);
        if (fitting.stream().allMatch(each -> isOnlyException(terms, each.indexed))) {
            return SearchResult.NONE;
        }
        if (hasRival(terms, best.get(0).indexed, fitting)) {
            return SearchResult.DISPUTED;
        }
        // Of several prices none may be left out for its heading's sake.
        List<Scored> all = terms.asksForCost() ? fitting : best;
        List<Scored> closest = top(all, each -> terms.coverageBy(each.indexed.body()));
        return quote(all, terms)
                .or(() -> sources(all) == 1
                                && terms.coverageBy(closest.get(0).indexed.body()) >= RIVAL
                        ? quote(closest, terms)
                        : SearchResult.NONE)
                .or(() -> best.stream().noneMatch(each -> each.passage().isRow())
                        ? quote(best, terms)
                        : SearchResult.NONE);
    }

    /** The price for a special group, or a note without its table, would pass for everybody's price. */
    private boolean isOnlyException(QuestionTerms terms, IndexedPassage each) {
        List<Passage> document = documents.getOrDefault(each.passage().source(), List.of());
        return terms.asksForCost()
                && !VOCABULARY.asksForConcession(terms.text())
                && (each.isForSpecialGroup() || Amendments.isNoteWithoutTable(each.passage(), document));
    }

    /** If a table has a row of the very name, no other row and no mere heading answers, even if that row has no price. */
    private List<Scored> withoutOtherItems(QuestionTerms terms, List<Scored> fitting) {
        if (fitting.isEmpty()) {
            return fitting;
        }
        Set<String> named = passages.stream()
                .filter(each -> each.passage().isRow() && terms.isAbout(each.item()))
                .map(each -> each.passage().source())
                .collect(Collectors.toSet());
        return fitting.stream()
                .filter(each -> (!each.passage().isRow() && terms.coverageBy(each.indexed.body()) >= 1)
                        || !named.contains(each.passage().source())
                        || terms.isAbout(each.indexed.item()))
                .toList();
    }

    /** Of several documents that give the same answer, one is enough. */
    private List<Scored> withoutEchoes(QuestionTerms terms, List<Scored> fitting) {
        List<Scored> rivals = terms.asksForCost() ? fitting : top(fitting, Scored::score);
        if (sources(rivals) < 2 || sources(rivals) > MAX_COMPARED) {
            return fitting;
        }
        Map<String, List<Scored>> bySource = rivals.stream()
                .collect(Collectors.groupingBy(each -> each.passage().source(), TreeMap::new, Collectors.toList()));
        List<Passage> quotations = bySource.values().stream()
                .flatMap(found -> quote(found, terms).passage().stream())
                .toList();
        return quotations.size() < bySource.size()
                ? fitting
                : new Agreement(terms)
                        .fullest(quotations)
                        .map(one -> bySource.get(one.source()))
                        .orElse(fitting);
    }

    /** Nothing tells which of two documents is in force, so neither gives a price, or a fact that the other changes. */
    private boolean hasRival(QuestionTerms terms, IndexedPassage found, List<Scored> fitting) {
        Agreement agreement = new Agreement(terms.about(found));
        return (terms.asksForCost() && sources(fitting) > 1)
                || changesElsewhere(terms.about(found), found.passage().source())
                        .anyMatch(change -> !agreement.holds(found.passage(), change));
    }

    private Stream<Passage> changesElsewhere(QuestionTerms terms, String source) {
        return passages.stream()
                .filter(each -> !each.passage().source().equals(source))
                .filter(each -> terms.hasAspects() && terms.size() >= MIN_SUBJECT)
                .filter(each -> terms.coverageBy(each.whole()) >= RIVAL
                        && terms.coverageBy(each.whole()) * terms.size() >= MIN_SUBJECT
                        && !each.contradicts(terms.text())
                        && Amendments.amends(each.passage(), terms))
                .map(IndexedPassage::passage);
    }

    private SearchResult quote(List<Scored> found, QuestionTerms terms) {
        if (sources(found) != 1 || (found.size() > MAX_JOINED && !terms.asksForAllItems())) {
            return SearchResult.NONE;
        }
        List<Passage> document = documents.getOrDefault(found.get(0).passage().source(), List.of());
        List<Passage> quoted = found.stream().map(Scored::passage).toList();
        return new Amendments(document, terms.about(found.get(0).indexed)::hasFactOrChange)
                .quote(
                        terms.asksForAllItems()
                                ? ListItems.withSiblings(new ListTable(document, terms).withOtherRows(quoted), document)
                                : quoted);
    }

    private static long sources(List<Scored> found) {
        return found.stream().map(each -> each.passage().source()).distinct().count();
    }

    private static List<Scored> top(List<Scored> all, ToDoubleFunction<Scored> score) {
        double top = all.stream().mapToDouble(score).max().orElse(0);
        return all.stream().filter(each -> score.applyAsDouble(each) >= top).toList();
    }

    private List<Scored> scored(ToDoubleFunction<IndexedPassage> score) {
        return passages.stream()
                .map(each -> new Scored(each, score.applyAsDouble(each)))
                .filter(each -> each.score > 0 && !Amendments.isFormerRow(each.passage()))
                .toList();
    }

    /** Returns the passages that may have to do with a text, the best first and each with its amendments, for a language model. */
    public List<Passage> related(String text, TextVectorizer vectorizer, int limit) {
        QuestionTerms terms = new QuestionTerms(text);
        if (terms.size() == 0) {
            return List.of();
        }
        TextVector asked = vectorizer.vector(text);
        Comparator<Scored> bestFirst = Comparator.comparingDouble(Scored::score).reversed();
        return scored(each -> each.passage().isQuotable() ? relatedness(terms, each) : 0).stream()
                .sorted(bestFirst)
                .limit(COMPARED_BY_MEANING)
                .map(each -> new Scored(
                        each.indexed,
                        each.score
                                + asked.similarity(
                                        vectorizer.vector(each.passage().quotation()))))
                .sorted(bestFirst)
                .limit(limit)
                .flatMap(each -> Stream.concat(
                        changesElsewhere(
                                        terms.about(each.indexed),
                                        each.passage().source())
                                .limit(1)
                                .map(change -> new Scored(IndexedPassage.of(change), 0)),
                        Stream.of(each)))
                .flatMap(each -> quote(List.of(each), terms).passage().stream())
                .distinct()
                .limit(limit)
                .toList();
    }

    /** A long report shares only a word or two with its passage, so three characters are enough too. */
    private static double relatedness(QuestionTerms terms, IndexedPassage each) {
        double coverage = terms.coverageBy(each.whole());
        return coverage < RELATED && coverage * terms.size() <= MIN_SUBJECT
                ? 0
                : coverage + (terms.hasAspects() && terms.isAnsweredBy(each.plain()) ? RELATED : 0);
    }
}
