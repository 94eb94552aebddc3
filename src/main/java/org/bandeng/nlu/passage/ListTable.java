package org.bandeng.nlu.passage;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Completes an answer from a table that is a list, such as the papers to bring. One row would pass for all of them. */
record ListTable(List<Passage> document, QuestionTerms terms) {

    /** What ends the cells that name a row, as {@link Row#sentence} joins them, or the name of another cell. */
    private static final Pattern AFTER_NAME = Pattern.compile("[ 是：]");

    /** The end of a column's name, such as the 材料 of 所需材料是. */
    private static final Pattern COLUMN = Pattern.compile("..(?=[是：])");

    private static final double MOST = 0.5;

    List<Passage> withOtherRows(List<Passage> found) {
        return found.stream().flatMap(this::rowsWith).distinct().toList();
    }

    private Stream<Passage> rowsWith(Passage found) {
        if (!isRow(found)) {
            return Stream.of(found);
        }
        int first = document.indexOf(found);
        int end = first + 1;
        while (first > 0 && isInTableOf(found, first - 1)) {
            first--;
        }
        while (end < document.size() && isInTableOf(found, end)) {
            end++;
        }
        Optional<String> service = serviceOf(found);
        return document.subList(first, end).stream().filter(row -> service.isEmpty() || service.equals(serviceOf(row)));
    }

    private boolean isInTableOf(Passage found, int at) {
        return isRow(document.get(at)) && document.get(at).heading().equals(found.heading());
    }

    /** The rows of a table with one column are lines that all begin with its name. */
    private boolean isRow(Passage passage) {
        return passage.isRow() || terms.isNamedBy(LineShapes.label(passage.text()));
    }

    /** In a table of several services, a row begins with the one that it is about. Returns it if the question names it. */
    private Optional<String> serviceOf(Passage row) {
        String start = AFTER_NAME.split(row.text(), 2)[0];
        boolean hasList = row.text().startsWith(start + " ")
                || terms.isAbout(IndexedPassage.of(row).item())
                || COLUMN.matcher(row.text()).results().map(MatchResult::group).anyMatch(terms::isNamedBy);
        return Optional.of(start)
                .filter(name -> hasList && terms.coverageBy(Vocabulary.SHIPPED.canonical(name)) >= MOST);
    }
}
