package org.bandeng.chinese;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Reads for how many days a job has to wait: 两三天吧, 估计后天到. */
public final class WaitingDays {

    /** The wait of somebody who does not know. They are reminded then, and can wait again. */
    public static final int USUAL = 3;

    private static final int LONGEST = 10;

    private WaitingDays() {}

    /** Returns from 1 to 10 days; empty if the words name no day. */
    public static Optional<Integer> in(String words, LocalDate today) {
        // 敲了半天门 is no wait.
        return ChineseDates.find(words.replace("了半天", ""), today).map(day ->
                (int) Math.max(1, Math.min(LONGEST, ChronoUnit.DAYS.between(today, day))));
    }
}
