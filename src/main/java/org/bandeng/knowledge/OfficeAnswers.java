package org.bandeng.knowledge;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.Place;
import org.bandeng.community.settings.Fact;
import org.bandeng.community.settings.Office;
import org.bandeng.community.settings.OfficeFacts;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.nlu.question.EverydayQuestions;
import org.bandeng.nlu.question.EverydayQuestions.Detail;
import org.bandeng.publishing.DialogRelease;

/**
 * Answers from the everyday facts and the calendar. What the office has not entered has no answer.
 *
 * @param compounds a question may name these or their office, beside the account's name
 */
public record OfficeAnswers(OfficeSettings office, DialogRelease release, LocalDateTime now, List<Place> compounds) {

    public OfficeAnswers(OfficeSettings office, DialogRelease release, LocalDateTime now) {
        this(office, release, now, List.of());
    }

    /** Returns the answer to a question that stands alone. */
    public Optional<FoundAnswer> to(String question) {
        return details(question, question).or(() -> facts(EverydayQuestions.factsIn(question), question));
    }

    /**
     * Answers a question for an office's telephone number, address or hours.
     *
     * @param context names the office if the question does not
     */
    public Optional<FoundAnswer> details(String question, String context) {
        return EverydayQuestions.namesOtherOffice(question, names())
                ? Optional.empty()
                : details(EverydayQuestions.detailsIn(question), officesMeant(question, context), question);
    }

    public Optional<FoundAnswer> details(List<Detail> details, List<Office> offices, String question) {
        List<String> answers = details.stream()
                .map(detail -> offices.stream()
                        .flatMap(asked -> detail(asked, detail, question).stream())
                        .collect(Collectors.joining("\n")))
                .toList();
        return joined(answers);
    }

    /** Returns whether the office has entered these details itself. A document then knows no better. */
    public boolean hasEntered(String question, String context) {
        List<Detail> details = EverydayQuestions.detailsIn(question);
        return !details.contains(Detail.HOURS)
                && !EverydayQuestions.asksRepairPhone(question)
                && officesMeant(question, context).stream()
                        .flatMap(asked -> details.stream()
                                .map(detail -> detail == Detail.PHONE ? asked.phone() : asked.address()))
                        .noneMatch(office.facts()::isExample);
    }

    /** Returns empty if the question asks for the price of something else. */
    public Optional<FoundAnswer> facts(List<Fact> asked, String question) {
        return facts(asked).filter(any -> !EverydayQuestions.asksOtherPrice(question, asked, names()));
    }

    /** The facts have room for one property office. Among several, nothing says whose they are. */
    private List<String> names() {
        List<String> names = new ArrayList<>(List.of(office.name(), office.office()));
        if (compounds.stream().map(Place::office).distinct().count() == 1) {
            for (Place compound : compounds) {
                names.addAll(List.of(compound.name(), compound.office()));
                names.addAll(compound.aliases());
            }
        }
        return names;
    }

    /** Returns empty unless all are known, so that no part of a question is lost. */
    public Optional<FoundAnswer> facts(List<Fact> asked) {
        return joined(asked.stream().map(office.facts()::get).toList());
    }

    /** Answers 要钱吗 about a report of a category. */
    public Optional<FoundAnswer> costOf(String category) {
        return facts(EverydayQuestions.isRepair(category) ? List.of(Fact.REPAIR_COST) : List.of());
    }

    private Optional<FoundAnswer> joined(List<String> answers) {
        return answers.isEmpty() || answers.contains("")
                ? Optional.empty()
                : Optional.of(new FoundAnswer(String.join("\n", answers), say("fact-source", Map.of())));
    }

    private List<Office> officesMeant(String question, String context) {
        return Stream.of(question, context)
                .map(EverydayQuestions::officesIn)
                .filter(named -> !named.isEmpty())
                .findFirst()
                .orElse(
                        EverydayQuestions.asksRepairPhone(question)
                                ? List.of(Office.PROPERTY)
                                : office.facts().speakers());
    }

    private Optional<String> detail(Office asked, Detail detail, String question) {
        String name = nameOf(asked);
        return switch (detail) {
            case PHONE ->
                known(asked.phone()).map(phone -> say("answer-telephone", Map.of("name", name, "phone", phone)));
            case ADDRESS ->
                known(asked.address()).map(text -> say("answer-address", Map.of("name", name, "text", text)));
            case HOURS ->
                calendarOf(asked)
                        .flatMap(
                                calendar -> new OpeningHours(name, calendar, release.calendar(), now, release.notices())
                                        .answer(question));
        };
    }

    private Optional<BusinessCalendar> calendarOf(Office asked) {
        OfficeFacts facts = office.facts();
        return facts.isInCalendar(asked.hours())
                ? Optional.of(release.calendar()).filter(own -> release.hasOwnHours(office) || facts.hasExamples())
                : known(asked.hours()).flatMap(OfficeFacts::parseHours);
    }

    /** The account's name is the speaker's, unless it is that of a compound or of the other office. */
    private String nameOf(Office asked) {
        boolean named = asked == office.facts().own()
                && (asked == Office.COMMUNITY
                        || EverydayQuestions.officesIn(office.name()).contains(asked));
        return named ? office.name() : say("office-" + asked.code(), Map.of());
    }

    private Optional<String> known(Fact fact) {
        return Optional.of(office.facts().get(fact)).filter(value -> !value.isEmpty());
    }

    private String say(String notice, Map<String, String> values) {
        return release.notices().render(notice, values);
    }

    /** Returns the hours, the telephone number and the address, of the community and the property company, as far as they are entered. */
    public Optional<FoundAnswer> allDetails() {
        return joined(Stream.of(Detail.HOURS, Detail.PHONE, Detail.ADDRESS)
                .flatMap(detail -> Stream.of(Office.COMMUNITY, Office.PROPERTY)
                        .flatMap(asked -> detail(asked, detail, "").stream()))
                .toList());
    }
}
