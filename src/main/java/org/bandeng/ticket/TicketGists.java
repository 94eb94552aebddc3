package org.bandeng.ticket;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.EnglishText;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.PlaceRepository;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.nlu.Gist;
import org.bandeng.nlu.MatterKind;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.danger.DangerSigns;
import org.bandeng.nlu.danger.EnglishSigns;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.EnglishCategories;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.stereotype.Component;

/** Gives tickets their gist. It is picked whenever it is shown, so it follows every correction, erasure and mask of the text. */
@Component
@RequiredArgsConstructor
public class TicketGists {

    /** A salutation speaks for this category as much as anything does. */
    private static final String CATCH_ALL = "other";

    private static final int LONGEST_LABEL = 6;

    private final PublishedDialogs dialogs;
    private final PlaceRepository places;

    /** Returns what staff have written, else the summary's {@link Gist}; empty if the ticket has no words. */
    public String of(Ticket ticket) {
        return ticket.gist().isEmpty() ? picked(ticket) : ticket.gist();
    }

    /** Returns the gist for a colleague's template message. Empty if the category says more, as it does beside English words. */
    public Optional<String> forTemplate(Ticket ticket) {
        boolean unfit = ticket.gist().isEmpty() && (isDiscreet(ticket) || EnglishText.isIn(ticket.summary()));
        return unfit ? Optional.empty() : Optional.of(of(ticket)).filter(gist -> !gist.isEmpty());
    }

    /** Returns the start of words that were added, for a template whose label announces them. Empty if they must not show there. */
    public Optional<String> ofAddition(Ticket ticket, String words) {
        boolean unfit = isDiscreet(ticket) || ticket.urgent() || EnglishText.isIn(words) || words.isBlank();
        return unfit ? Optional.empty() : Optional.of(Excerpt.of(PersonalData.redact(words), Gist.MAX_LENGTH));
    }

    /** Returns the gist, or an empty string if it is private. An alarm's must show unless somebody may harm themselves or is threatened. */
    public String forLockedScreen(Ticket ticket) {
        if (isDiscreet(ticket) || ticket.aboutCompany()) {
            return "";
        }
        return ticket.urgent() ? PersonalData.redact(of(ticket)) : forLockedScreen(of(ticket));
    }

    /** Returns the start of a resident's words, or an empty string if they may be private. */
    public static String forLockedScreen(String words) {
        TextAnalyses analyses = new TextAnalyses();
        boolean isPrivate = Triage.isPersonal(words, analyses)
                || MatterKind.of(words, analyses).script().isPresent()
                || NeighbourComplaint.in("", words).isPresent();
        return isPrivate ? "" : Excerpt.of(PersonalData.redact(words), 2 * Gist.MAX_LENGTH);
    }

    /** A template message shows on a locked screen. */
    private boolean isDiscreet(Ticket ticket) {
        return Confidentiality.of(dialogs.scripts()).covers(ticket) || PersonalAlarms.tellsOfHarm(ticket);
    }

    /** Returns the gist of the reporter's own words. Neither a script's label, such as 咨询：, nor a correction of the place says what is wrong. */
    public String picked(Ticket ticket) {
        String summary = AddedAnswers.removeFrom(fromCorrectedProblem(TicketCorrections.withoutCorrectedPlace(ticket)));
        int start = ticket.words().isEmpty() ? -1 : summary.indexOf("：" + ticket.words());
        String report = start <= LONGEST_LABEL ? summary.substring(start + 1) : summary;
        boolean moved = !TicketCorrections.withoutCorrectedPlace(ticket).equals(ticket.summary());
        return pick(
                moved ? Gist.withoutDoors(report) : report,
                moved ? ticket.placeText() + "，" + reportedPlaces(report) : ticket.placeText(),
                ticket.category(),
                ticket.urgent(),
                dialogs.release());
    }

    /** After 不对，是洗手池漏水, the words before it name what is not broken. */
    private static String fromCorrectedProblem(String summary) {
        int correction = summary.lastIndexOf(TicketCorrections.CORRECTION);
        boolean replaces = correction >= 0 && AnswerPatterns.describesProblem(summary.substring(correction));
        return (replaces ? summary.substring(correction) : summary).replace(TicketCorrections.CORRECTION, "");
    }

    /** Returns all names of the places in a report, so that the gist of a moved ticket does not lead with its former place. */
    private String reportedPlaces(String report) {
        return places.lastSeen().stream()
                .flatMap(directory -> dialogs.release().placeIn(report, directory).places().stream())
                .flatMap(place -> Stream.concat(Stream.of(place.fullName()), place.aliases().stream()))
                .collect(Collectors.joining("，"));
    }

    /** Returns the gist of a report. That of an emergency names the danger. */
    public static String pick(String report, String place, String category, boolean urgent, DialogRelease release) {
        boolean english = EnglishText.isIn(report);
        Function<String, Map<String, Double>> model = english
                ? EnglishCategories.of(release.scripts())::probabilities
                : release.understanding()::categoriesByCharacters;
        Predicate<String> tellsOfDanger = english ? EnglishSigns::isMentionedIn : DangerSigns::mayTellOfHarm;
        return Gist.of(
                report,
                place,
                passage -> urgent && tellsOfDanger.test(passage)
                        ? 1
                        : evidence(passage, model.apply(passage), category, release.scripts()));
    }

    /**
     * A clear sign of any concrete problem counts too, because the category may be wrong or say nothing. Words for a fault count
     * double, because a clause that only names the thing also speaks for the category.
     */
    private static double evidence(
            String passage, Map<String, Double> probabilities, String category, Scripts scripts) {
        double own = category.equals(CATCH_ALL) ? 0 : probabilities.getOrDefault(category, 0.0);
        double any = scripts.ticketScripts().stream()
                .filter(Script::isConcrete)
                .mapToDouble(script -> probabilities.getOrDefault(script.name(), 0.0))
                .max()
                .orElse(0);
        return (own + any * any) * (AnswerPatterns.describesProblem(passage) ? 0.5 : 0.25);
    }
}
