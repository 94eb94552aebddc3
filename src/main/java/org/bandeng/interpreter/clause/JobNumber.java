package org.bandeng.interpreter.clause;

import java.text.Normalizer;
import java.time.LocalDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.nlu.time.VisitTimeReader;

/** Reads the number of the job that a colleague writes about, whether or not there is such a job. */
public final class JobNumber {

    /** A ticket's number, perhaps with a letter for a digit, as the first number of a message. A room or an amount is none. */
    private static final Pattern NUMBER =
            Pattern.compile("^\\p{IsHan}{0,12}+[\\s:#,]*+(?<number>\\d[\\dOoIl]{2,8}+)(?![-.室户房楼栋幢层家年米元块个]|号楼)");

    private static final Pattern ABOUT_WORK = Pattern.compile("编号|单号|工单|接单|接了|办结|退回|转派|[修办弄换理][好完]了|完成|办不了");

    private JobNumber() {}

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
