package org.bandeng.chinese;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads for how many days a job has to wait: 两三天吧, 估计后天到. */
public final class WaitingDays {

    /** The wait of somebody who does not know. They are reminded then, and can wait again. */
    public static final int USUAL = 3;

    public static final int LONGEST = 10;

    private static final Pattern BARE =
            Pattern.compile("(?:最[快多少]|大概|估计|至少|[也还]?[得要])?[0-9一二两三四五六七八九十半几到]{1,4}个?(?:天|周|星期|礼拜|月)(?:左右|多)?[吧啊。]?");

    private WaitingDays() {}

    /** Returns whether the words say nothing but how long: 最快两天, and not 轮休两天. */
    public static boolean isBare(String words) {
        return BARE.matcher(words).matches();
    }

    /** Returns from 1 to 10 days; empty if the words name no day. */
    public static Optional<Integer> in(String words, LocalDate today) {
        // 敲了半天门 is no wait.
        return ChineseDates.find(words.replace("了半天", ""), today).map(day ->
                (int) Math.max(1, Math.min(LONGEST, ChronoUnit.DAYS.between(today, day))));
    }
}
