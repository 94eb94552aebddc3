package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.community.Place;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.HomeAddress;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.BarePlace;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.EstateWords;
import org.bandeng.interpreter.clause.UtilityReader;
import org.bandeng.interpreter.clause.UtilityReader.Mention;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.GeneralCommand.Outage;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.OutageOffer;

/**
 * Lets the notices of outages answer a question or a report. They answer alone only if the message says nothing but that something is
 * off. Any other message takes its usual course, behind the notice. Alarms and doubts about danger are left alone.
 */
record OutageRule(Turn turn, Situation situation, Clause said, UtilityReader utilities) {

    private static final Candidate UNKNOWN_PLACE = new Candidate("", "");

    OutageRule(Turn turn) {
        this(
                turn,
                turn.situation(),
                turn.said(),
                new UtilityReader(turn.situation().texts()));
    }

    /** Returns the decisions to try before the usual one; mostly none. Their handler declines if no notice applies. */
    List<Decision> attempts() {
        Decision usual = turn.decision();
        // A notice answers the questions beside a report too.
        Command command = usual.flatMap(
                        each -> each instanceof GeneralCommand.AnswerQuestions ? Stream.empty() : Stream.of(each))
                .only();
        if (!turn.first()
                || turn.takesOffer()
                || situation.emergency() != null
                || !(usual instanceof Decision.Execute)
                || command == null
                || isForPerson(command)
                || (said.isOneCharacter() && !said.place().named())) {
            return List.of();
        }
        if (situation.dialog().top() != null) {
            return command instanceof DialogCommand.Answer answer
                    ? afterPlace(answer.words().place())
                    : List.of();
        }
        return before(command);
    }

    /** 先把水止住 is for the mediator, and needs no notice about outages. */
    private static boolean isForPerson(Command command) {
        return command instanceof EmergencyCommand
                || (command instanceof GeneralCommand.AnswerFeature answer
                        && answer.question().isAboutMediation());
    }

    private List<Decision> before(Command command) {
        boolean asks = probabilityOf(Verb.ASK) >= Thresholds.LIKELY;
        boolean question = asks || isQuestion(command);
        if (!question && !turn.startsReport(command)) {
            return List.of();
        }
        PlaceMatch place =
                command instanceof DialogCommand.Start start ? start.request().place() : said.place();
        // Another estate's notice explains no report. The answer to the question for the estate brings the right one.
        if (!question
                && turn.message().reader().directory().hasSeveralEstates()
                && placeOrHome(place).equals(UNKNOWN_PLACE)) {
            return List.of();
        }
        return mention(place, asks)
                .filter(mention -> mention.off() || command instanceof GeneralCommand.Ask)
                .map(mention -> decisions(command, question, mention, placeOrEstate(place)))
                .orElseGet(() -> asks ? listing(place) : List.of());
    }

    /** 没水了 and then 三号楼: a notice for the building answers, without a question about the unit. */
    private List<Decision> afterPlace(PlaceMatch place) {
        boolean alone = situation.dialog().stack().size() == 1
                && situation.dialog().queued().isEmpty();
        return situation
                .dialogQuestion()
                .filter(asked -> alone && asked.isForPlace() && place.isOne() && situation.isTakingReport())
                .flatMap(asked -> utilities.read(withAnswer(said.read(asked.opening())), place))
                .filter(mention -> mention.off() && mention.bare())
                .map(mention -> List.of(Decision.of(new Outage(Outage.Kind.PLACED, mention.utility(), place.one()))))
                .orElse(List.of());
    }

    /** The name of an estate is masked, and would pass for news. */
    private Clause withAnswer(Clause opening) {
        return new EstateWords(said).namesEstate() && BarePlace.isAllOf(said) ? opening : opening.and(said);
    }

    private Optional<Mention> mention(PlaceMatch place, boolean asks) {
        double reports = probabilityOf(Verb.START);
        Optional<Mention> learned = Optional.of(said.text())
                .filter(any -> reports + probabilityOf(Verb.ASK) >= Thresholds.MAYBE_OUTAGE)
                .filter(_ -> !mayAskAboutInvitation())
                .flatMap(utilities::subjectOf)
                .map(utility -> new Mention(utility, true, asks || reports >= Thresholds.LIKELY));
        Optional<Mention> listed = utilities.read(said, place);
        return learned.filter(Mention::bare)
                .or(() -> listed.filter(Mention::off))
                .or(() -> learned)
                .or(() -> listed);
    }

    /** After an invitation to a repair day, the 电 in 电饭锅不加热了，能拿去修不 is no power cut. */
    private boolean mayAskAboutInvitation() {
        return turn.subject() instanceof Subject.OfFeature about
                && InvitationEvidence.isInvitation(about.question())
                && !turn.startsReport()
                && said.category().filter(said::namesThing).isEmpty()
                && said.parts().stream()
                        .anyMatch(part -> !part.isQuestion()
                                && part.isSureReport()
                                && part.today().isEmpty());
    }

    private List<Decision> decisions(Command usual, boolean question, Mention mention, Candidate place) {
        List<Decision> decisions = new ArrayList<>();
        if (mention.bare()) {
            Outage.Kind asking = mention.off() ? Outage.Kind.ASK : Outage.Kind.ASK_IF_ANNOUNCED;
            decisions.add(Decision.of(new Outage(question ? asking : Outage.Kind.REPORT, mention.utility(), place)));
        }
        if (question
                || turn.starts(
                        usual, script -> script.name().equals(mention.utility().category()))) {
            // Words that are read as a report may still ask something.
            Outage.Kind kind = !question && mention.bare() && said.isQuestion()
                    ? Outage.Kind.MENTION_OR_DENY
                    : Outage.Kind.MENTION;
            decisions.add(Decision.of(new Outage(kind, mention.utility(), place), usual));
        }
        return decisions;
    }

    /** 还要停多久 names no supply, so it needs a notice and no other subject. A number to call back must reach a person. */
    private List<Decision> listing(PlaceMatch place) {
        boolean named = utilities.namesAny(said);
        boolean otherSubject = turn.subject() instanceof Subject.OfFeature about
                ? !OutageOffer.is(about.question())
                : turn.subject() != null;
        return (!named && otherSubject)
                        || said.hasPersonalData()
                        || said.has(QuestionForms.ONLY_ASKED)
                        || (place.named() && !place.isOne())
                ? List.of()
                : List.of(Decision.of(new Outage(
                        named ? Outage.Kind.LIST : Outage.Kind.LIST_IF_ANNOUNCED,
                        null,
                        place.isOne() ? place.one() : UNKNOWN_PLACE)));
    }

    private boolean isQuestion(Command command) {
        // Offices entered outages as works, and the interpreter has learned to look for them there.
        return (command instanceof GeneralCommand.Feature feature
                        && feature.name().equals("works-list"))
                || command.is(
                        GeneralCommand.AnswerQuestions.class, GeneralCommand.Ask.class, GeneralCommand.Unclear.class)
                || turn.starts(command, Script::answersQuestions);
    }

    private double probabilityOf(Verb verb) {
        return turn.readings()
                .where(reading -> !reading.isExact()
                        && reading.labels().stream().allMatch(label -> label.verb() == verb && label.isOutage()))
                .total();
    }

    /** A place that is unclear within its estate must not bring the notices of other estates. */
    private Candidate placeOrEstate(PlaceMatch place) {
        MessageReader reader = turn.message().reader();
        Candidate exact = placeOrHome(place);
        if (!exact.equals(UNKNOWN_PLACE) || !reader.directory().hasSeveralEstates()) {
            return exact;
        }
        List<Place> possible = estatesOf(place.places());
        return Optional.ofNullable(reader.estateNamedIn(said.text()))
                .or(() -> possible.stream().filter(_ -> possible.size() == 1).findFirst())
                .or(() -> estatesOf(List.of(placeOrHome(PlaceMatch.NOWHERE))).stream()
                        .findFirst())
                .map(estate -> MessageReader.only(estate, "").one())
                .orElse(UNKNOWN_PLACE);
    }

    private List<Place> estatesOf(List<Candidate> places) {
        MessageReader reader = turn.message().reader();
        return places.stream()
                .flatMap(each -> Stream.ofNullable(reader.placeWithId(each.value())))
                .map(reader.directory()::compoundOf)
                .distinct()
                .toList();
    }

    private Candidate placeOrHome(PlaceMatch place) {
        HomeAddress home = turn.message().reader().home();
        Place estate = turn.message().reader().estate();
        if (place.named()) {
            return place.isOne() ? place.one() : UNKNOWN_PLACE;
        }
        return place.isOne()
                ? place.one()
                : home != null
                        ? home.candidate()
                        : estate == null
                                ? UNKNOWN_PLACE
                                : MessageReader.only(estate, "").one();
    }
}
