package org.bandeng.dialog;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.bandeng.dialog.ReplyPart.Kind;

/** Removes what a reply would say twice, when several commands of one message have much the same answer. */
final class RepeatedClauses {

    private static final String CLAUSE_ENDS = "，。！？；\n";

    /** A shorter clause, such as 好的, counts as repeated only if it is the same. */
    private static final int SHORTEST_CONTAINED = 3;

    /** A clause may add this many characters to an earlier one and still say nothing new, as 我把 does. */
    private static final int LONGEST_FILLER = 2;

    private static final String NEGATIONS = "不没别未";

    private RepeatedClauses() {}

    /** Keeps the first of equal parts. Statements about one ticket also lose the clauses that an earlier one has. */
    static List<ReplyPart> removeFrom(List<ReplyPart> parts) {
        List<ReplyPart> kept = new ArrayList<>();
        for (ReplyPart part : parts) {
            ReplyPart rest = isStatement(part) ? withoutClausesOf(kept, part) : part;
            if (!rest.text().isBlank()
                    && kept.stream().noneMatch(earlier -> earlier.text().equals(rest.text()))) {
                kept.add(rest);
            }
        }
        return kept;
    }

    /** Half a sentence of advice could do harm, so advice is only ever dropped as a whole. */
    private static boolean isStatement(ReplyPart part) {
        return (part.is(Kind.ANSWER) || part.is(Kind.RECEIPT)) && !part.ticket().isEmpty();
    }

    private static ReplyPart withoutClausesOf(List<ReplyPart> earlier, ReplyPart part) {
        List<ReplyPart> said = earlier.stream()
                .filter(each -> isStatement(each) && each.ticket().equals(part.ticket()))
                .flatMap(each -> clauses(each).stream())
                .toList();
        StringBuilder rest = new StringBuilder();
        for (ReplyPart clause : clauses(part)) {
            String wording = clause.wording().text();
            if (said.stream().noneMatch(each -> repeats(each, clause))) {
                rest.append(wording);
            } else if (wording.endsWith("。") && rest.toString().endsWith("，")) {
                rest.setCharAt(rest.length() - 1, '。');
            }
        }
        // What is left of 好的，已经记到… says nothing.
        boolean stray = rest.length() <= SHORTEST_CONTAINED
                && rest.length() < part.wording().text().length();
        return part.worded(stray ? "" : rest.toString());
    }

    /** Cuts after each punctuation mark, except within brackets, quotations and links. */
    private static List<ReplyPart> clauses(ReplyPart part) {
        String wording = part.wording().text();
        List<ReplyPart> clauses = new ArrayList<>();
        int start = 0;
        int depth = 0;
        for (int i = 0; i < wording.length(); i++) {
            char next = wording.charAt(i);
            if ("（“".indexOf(next) >= 0 || wording.startsWith("<a ", i)) {
                depth++;
            } else if ("）”".indexOf(next) >= 0 || wording.startsWith("</a>", i)) {
                depth--;
            }
            if ((depth == 0 && CLAUSE_ENDS.indexOf(next) >= 0) || i == wording.length() - 1) {
                clauses.add(part.worded(wording.substring(start, i + 1)));
                start = i + 1;
            }
        }
        return clauses;
    }

    private static boolean repeats(ReplyPart earlier, ReplyPart later) {
        String said = words(earlier);
        String again = words(later);
        boolean sameValues = later.wording().names().stream()
                .allMatch(name -> Objects.equals(
                        earlier.values().get(name), later.values().get(name)));
        if (again.isEmpty() || !sameValues || isNegated(said) != isNegated(again)) {
            return false;
        }
        return said.equals(again)
                || (again.length() >= SHORTEST_CONTAINED && said.contains(again))
                || (said.length() >= SHORTEST_CONTAINED && again.endsWith(said) && isFiller(again, said));
    }

    private static boolean isFiller(String longer, String end) {
        String added = longer.substring(0, longer.length() - end.length());
        return added.length() <= LONGEST_FILLER && added.chars().noneMatch(Character::isDigit);
    }

    private static String words(ReplyPart clause) {
        String wording = clause.wording().text();
        boolean marked = CLAUSE_ENDS.indexOf(wording.charAt(wording.length() - 1)) >= 0;
        return marked ? wording.substring(0, wording.length() - 1) : wording;
    }

    private static boolean isNegated(String words) {
        return words.chars().anyMatch(each -> NEGATIONS.indexOf(each) >= 0);
    }
}
