package org.bandeng.nlu.question;

import java.util.List;
import java.util.Optional;
import org.bandeng.community.settings.Office;
import org.bandeng.nlu.question.EverydayQuestions.Detail;

/**
 * A question for an office's details that needs the questions before it: 中午能办吗, 在哪, 我问的是社区.
 *
 * @param words those that name the day, if any do
 * @param offices those that were named last; empty if only the earlier answer can tell
 */
public record OfficeFollowUp(List<Detail> details, String words, List<Office> offices) {

    /** Returns empty if the words stand alone or ask something else. */
    public static Optional<OfficeFollowUp> read(String earlier, String words) {
        if (earlier.isEmpty()) {
            return Optional.empty();
        }
        boolean errand = EverydayQuestions.isErrand(earlier);
        OfficeFollowUp before = new OfficeFollowUp(List.of(), "", List.of());
        for (String clause : EverydayQuestions.clausesOf(earlier).toList()) {
            before = before.then(clause, errand).orElse(before);
        }
        List<Detail> asked = EverydayQuestions.detailsIn(words);
        // 电话多少 after a question about passports does not ask for the office's number.
        boolean aboutOffice = !before.details.isEmpty()
                || asked.contains(Detail.HOURS)
                || (errand && !EverydayQuestions.factsIn(earlier).isEmpty());
        return asked.isEmpty() || (aboutOffice && !EverydayQuestions.addressesOffice(words))
                ? before.then(words, errand)
                : Optional.empty();
    }

    private Optional<OfficeFollowUp> then(String next, boolean errand) {
        List<Detail> asked = EverydayQuestions.detailsIn(next);
        if (!asked.isEmpty()) {
            List<Office> named = EverydayQuestions.officesIn(next);
            return Optional.of(new OfficeFollowUp(asked, next, named.isEmpty() ? offices : named));
        }
        List<Office> others = EverydayQuestions.onlyOfficesIn(next);
        if (!others.isEmpty() && !details.isEmpty()) {
            return Optional.of(new OfficeFollowUp(details, words, others));
        }
        boolean visits = errand || details.contains(Detail.HOURS) || details.contains(Detail.ADDRESS);
        return (visits && EverydayQuestions.isOnlyDayOfVisit(next))
                        || (!details.isEmpty() && EverydayQuestions.isOnlyDayOfCall(next))
                ? Optional.of(new OfficeFollowUp(List.of(Detail.HOURS), next, offices))
                : Optional.empty();
    }
}
