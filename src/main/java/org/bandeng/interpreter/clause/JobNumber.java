package org.bandeng.interpreter.clause;

import java.text.Normalizer;
import java.time.LocalDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.nlu.time.VisitTimeReader;

/** Reads the number of the ticket that somebody writes about, whether or not there is such a ticket. */
public final class JobNumber {

    /** A ticket's number, perhaps with a letter for a digit, as the first number of a message. A room or an amount is none. */
    private static final Pattern NUMBER =
            Pattern.compile("^\\p{IsHan}{0,12}+[\\s:#,]*+(?<number>\\d[\\dOoIl]{2,8}+)(?![-.室户房楼栋幢层家年米元块个]|号楼)");

    private static final Pattern ABOUT_WORK = Pattern.compile("编号|单号|工单|接单|接了|办结|退回|转派|[修办弄换理][好完]了|完成|办不了");

    /** A number of a ticket's length and a few words: 1013怎么样了. Anything longer may be about a hotline or a flat. */
    private static final Pattern ALONE =
            Pattern.compile("(?:请问|查一?下|编号|工单号?|单号| ){0,3}(\\d{4,9})(?![室户房楼栋年元块])号? ?\\p{IsHan}{2,7}[?？]?");

    private JobNumber() {}

    /** Returns the number that a resident's few words are about. */
    public static Optional<String> askedAbout(Clause said) {
        return Optional.of(ALONE.matcher(said.text())).filter(Matcher::matches).map(found -> found.group(1));
    }

    public static Optional<String> in(Clause said) {
        Matcher typed = NUMBER.matcher(Normalizer.normalize(said.text(), Normalizer.Form.NFKC));
        return typed.find() && (ABOUT_WORK.matcher(said.text()).find() || onlyNamesVisit(said))
                ? Optional.of(typed.group("number"))
                : Optional.empty();
    }

    private static boolean onlyNamesVisit(Clause said) {
        LocalDateTime now = said.message().reader().now();
        return VisitTimeReader.read(now, said.text(), now).isPresent()
                && !said.place().isOne()
                && !said.statesFault();
    }
}
