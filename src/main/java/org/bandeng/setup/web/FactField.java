package org.bandeng.setup.web;

import org.bandeng.chinese.Markup;
import org.bandeng.community.DutyHours;
import org.bandeng.community.settings.Fact;
import org.bandeng.community.settings.OfficeFacts;
import org.bandeng.ui.Form;

/**
 * A field of the form for everyday facts.
 *
 * @param calendar whether the hours are kept on another page, so that the field is only a link
 * @param problem the message key of what is wrong; empty if nothing is
 */
record FactField(Fact fact, String value, boolean calendar, boolean fixed, String problem) {

    /** With its source and the last line, an answer still fits a phone's screen. */
    private static final int LONGEST_ANSWER = 200;

    private static final int LONGEST_DETAIL = 80;

    static String typed(Fact fact, Form form) {
        String text = Markup.strip(form.value(fact.code())).replaceAll("[\\p{Cntrl}&&[^\\n]]", "");
        return (fact.isPhone() ? OfficeController.halfWidth(text) : text).strip();
    }

    static String problemWith(Fact fact, String value) {
        if (value.length() > longestOf(fact)) {
            return "rejected.too-long";
        }
        if (fact.isPhone() && !OfficeController.isPhone(value)) {
            return "rejected.office-phone";
        }
        return fact.isHours() && !value.isEmpty() && DutyHours.readWeek(value).isEmpty() ? "rejected.office-hours" : "";
    }

    private static int longestOf(Fact fact) {
        return fact.isPhone() ? OfficeController.LONGEST_PHONE : fact.isContact() ? LONGEST_DETAIL : LONGEST_ANSWER;
    }

    public String example() {
        return OfficeFacts.example(fact);
    }

    public int longest() {
        return longestOf(fact);
    }
}
