package org.bandeng.ui;

import java.time.DayOfWeek;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.Locale;
import java.util.regex.Pattern;
import org.springframework.stereotype.Component;

/** Puts the dates and weekly hours that the program writes for residents into the language of a staff page. */
@Component
public class WrittenTimes {

    private static final Pattern DATE = Pattern.compile("(\\d{1,2})月(\\d{1,2})日(?:（(周.)）)?");
    private static final Pattern WEEKDAY = Pattern.compile("周([一二三四五六日])");
    private static final String WEEKDAYS = "一二三四五六日";

    /** Turns 1月16日（周六）9:30 into Sat 16 Jan 9:30, and 周一至周五 into Mon–Fri. */
    public String of(String chinese, Locale language) {
        if (!language.getLanguage().equals("en")) {
            return chinese;
        }
        String dated = DATE.matcher(chinese)
                .replaceAll(date -> "%s%s %s "
                        .formatted(
                                date.group(3) == null ? "" : date.group(3) + " ",
                                date.group(2),
                                Month.of(Integer.parseInt(date.group(1)))
                                        .getDisplayName(TextStyle.SHORT, Locale.ENGLISH)));
        return WEEKDAY.matcher(dated.replace("至周", "–周"))
                .replaceAll(day -> DayOfWeek.of(WEEKDAYS.indexOf(day.group(1)) + 1)
                        .getDisplayName(TextStyle.SHORT, Locale.ENGLISH))
                .replace("、", ", ")
                .replace("，", "; ")
                .replace(" –", "–")
                .strip();
    }
}
