package org.bandeng.knowledge;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.LocalFacts;
import org.bandeng.community.Owner;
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
 */
public record OfficeAnswers(LocalFacts local, DialogRelease release, LocalDateTime now) {

    /** Creates the answers that hold for everybody. */
    public OfficeAnswers(OfficeSettings office, DialogRelease release, LocalDateTime now) {
        this(LocalFacts.common(office), release, now);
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
        return joined(
                answers, details.stream().flatMap(detail -> offices.stream().map(asked -> factOf(asked, detail))));
    }

    /** Returns whether the office has entered these details itself. A document then knows no better. */
    public boolean hasEntered(String question, String context) {
        List<Detail> details = EverydayQuestions.detailsIn(question);
        return !details.contains(Detail.HOURS)
                && !EverydayQuestions.asksRepairPhone(question)
                && officesMeant(question, context).stream()
                        .flatMap(asked -> details.stream().map(detail -> factOf(asked, detail)))
                        .noneMatch(fact -> local.ownerOf(fact).isEverybody() && common().isExample(fact));
    }

    private static Fact factOf(Office asked, Detail detail) {
        return switch (detail) {
            case PHONE -> asked.phone();
            case ADDRESS -> asked.address();
            case HOURS -> asked.hours();
        };
    }

    /** Returns empty if the question asks for the price of something else. */
    public Optional<FoundAnswer> facts(List<Fact> asked, String question) {
        return facts(asked).filter(any -> !EverydayQuestions.asksOtherPrice(question, asked, names()));
    }

    /** Returns the names that a question may have. It names another estate only if all have the same office. */
    private List<String> names() {
        List<String> names =
                new ArrayList<>(List.of(local.office().name(), local.office().office()));
        local.owners()
                .at(local.place())
                .forEach(owner -> names.add(local.owners().nameOf(owner)));
        List<Place> compounds = local.owners().directory().ofKind(Place.Kind.COMPOUND);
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
        return joined(asked.stream().map(local::get).toList(), asked.stream());
    }

    /** Returns every fact that is known, each under its code. */
    public Stream<EstateKnowledge.Item> all() {
        return Stream.concat(
                allDetails().map(details -> EstateKnowledge.Item.of("", details)).stream(),
                Stream.of(Fact.values())
                        .filter(fact -> !fact.isContact())
                        .flatMap(fact ->
                                facts(List.of(fact))
                                        .map(found -> EstateKnowledge.Item.of(fact.code(), found))
                                        .stream()));
    }

    /** Answers 要钱吗 about a report of a category. */
    public Optional<FoundAnswer> costOf(String category) {
        return facts(EverydayQuestions.isRepair(category) ? List.of(Fact.REPAIR_COST) : List.of());
    }

    /** An answer from several facts counts as that of their furthest owner, so that a nearer owner's document comes before it. */
    private Optional<FoundAnswer> joined(List<String> answers, Stream<Fact> facts) {
        if (answers.isEmpty() || answers.contains("")) {
            return Optional.empty();
        }
        List<Owner> owners = facts.filter(fact -> !local.get(fact).isEmpty() || common().isInCalendar(fact))
                .map(local::ownerOf)
                .distinct()
                .sorted(Comparator.comparingInt(local.owners().at(local.place())::indexOf))
                .toList();
        String source = owners.stream()
                .map(owner -> owner.isEverybody()
                        ? say("fact-source", Map.of())
                        : say("fact-source-of", Map.of("name", local.owners().nameOf(owner))))
                .collect(Collectors.joining("、"));
        return Optional.of(new FoundAnswer(String.join("\n", answers), source, false, owners.getLast()));
    }

    private List<Office> officesMeant(String question, String context) {
        return Stream.of(question, context)
                .map(EverydayQuestions::officesIn)
                .filter(named -> !named.isEmpty())
                .findFirst()
                .orElse(EverydayQuestions.asksRepairPhone(question) ? List.of(Office.PROPERTY) : common().speakers());
    }

    private Optional<String> detail(Office asked, Detail detail, String question) {
        String name = nameOf(asked, local.ownerOf(factOf(asked, detail)));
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
        OfficeFacts facts = common();
        return local.ownerOf(asked.hours()).isEverybody() && facts.isInCalendar(asked.hours())
                ? Optional.of(release.calendar())
                        .filter(own -> release.hasOwnHours(local.office()) || facts.hasExamples())
                : known(asked.hours()).flatMap(OfficeFacts::parseHours);
    }

    /** An organisation goes by its name, and an estate's office by that of the estate. */
    private String nameOf(Office asked, Owner owner) {
        String name = local.owners().nameOf(owner);
        if (owner.isEverybody()) {
            return nameOf(asked);
        }
        return owner.estate() == null ? name : name + say("office-" + asked.code(), Map.of());
    }

    /** The account's name is the speaker's, unless it is that of a compound or of the other office. */
    private String nameOf(Office asked) {
        OfficeSettings office = local.office();
        boolean named = asked == common().own()
                && (asked == Office.COMMUNITY
                        || EverydayQuestions.officesIn(office.name()).contains(asked));
        return named ? office.name() : say("office-" + asked.code(), Map.of());
    }

    private Optional<String> known(Fact fact) {
        return Optional.of(local.get(fact)).filter(value -> !value.isEmpty());
    }

    private OfficeFacts common() {
        return local.office().facts();
    }

    private String say(String notice, Map<String, String> values) {
        return release.notices().render(notice, values);
    }

    /** Returns the hours, the telephone number and the address, of the community and the property company, as far as they are entered. */
    public Optional<FoundAnswer> allDetails() {
        return joined(
                Stream.of(Detail.HOURS, Detail.PHONE, Detail.ADDRESS)
                        .flatMap(detail -> Stream.of(Office.COMMUNITY, Office.PROPERTY)
                                .flatMap(asked -> detail(asked, detail, "").stream()))
                        .toList(),
                Stream.of(Fact.values()).filter(Fact::isContact));
    }
}
