package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.HomeAddress;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.UtilityReader;
import org.bandeng.interpreter.UtilityReader.Mention;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.GeneralCommand.Outage;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.nlu.passage.Vocabulary;

/**
 * The part of {@link CommandPolicy} that lets the notices of outages answer a question or a report. They answer alone only if the
 * message says nothing but that something is off. Any other message takes its usual course, behind the notice. Alarms and doubts
 * about danger are left alone.
 */
record OutageRules(Situation situation, Message message, Readings readings) {

    private static final Candidate UNKNOWN_PLACE = new Candidate("", "");

    /** Returns the decisions to try before the usual one; mostly none. Their handler declines if no notice applies. */
    List<Decision> before(Decision usual) {
        // A notice answers the questions beside a report too.
        List<Command> commands = usual.commands().stream()
                .filter(each -> usual.commands().size() == 1 || !(each instanceof GeneralCommand.AnswerQuestions))
                .toList();
        if (situation.emergency() != null || !(usual instanceof Decision.Execute) || commands.size() != 1) {
            return List.of();
        }
        Command command = commands.get(0);
        if (command instanceof EmergencyCommand || message.text().length() == 1) {
            return List.of();
        }
        if (situation.dialog().top() != null) {
            return command instanceof DialogCommand.Answer answer
                    ? afterPlace(answer.words().analysis().place())
                    : List.of();
        }
        boolean asks = probabilityOf(Verb.ASK) >= CommandPolicy.TO_CHANGE;
        boolean question = asks || isQuestion(command);
        if (!question && scriptOf(command).filter(Script::opensTicket).isEmpty()) {
            return List.of();
        }
        PlaceMatch place = (command instanceof DialogCommand.Start start ? start.request() : message.words())
                .analysis()
                .place();
        return mention(place, asks)
                .filter(mention -> mention.off() || command instanceof GeneralCommand.Ask)
                .map(mention -> decisions(command, question, mention, placeOrHome(place)))
                .orElseGet(() -> asks ? listing(place) : List.of());
    }

    /** 没水了 and then 三号楼: a notice for the building answers, without a question about the unit. */
    private List<Decision> afterPlace(PlaceMatch place) {
        boolean alone = situation.dialog().stack().size() == 1
                && situation.dialog().queued().isEmpty();
        return situation
                .dialogQuestion()
                .filter(asked -> alone && asked.type().equals("place") && place.isOne() && situation.isTakingReport())
                .flatMap(asked -> utilities().read(asked.opening() + " " + message.text(), namesOf(place)))
                .filter(mention -> mention.off() && mention.bare())
                .map(mention -> List.<Decision>of(
                        Decision.Execute.of(new Outage(Outage.Kind.PLACED, mention.utility(), place.one()))))
                .orElse(List.of());
    }

    private Optional<Mention> mention(PlaceMatch place, boolean asks) {
        double reports = probabilityOf(Verb.START);
        Optional<Mention> learned = utilities()
                .subjectOf(message.text())
                .filter(utility -> reports + probabilityOf(Verb.ASK) >= CommandPolicy.MAYBE_OUTAGE)
                .map(utility -> new Mention(utility, true, asks || reports >= CommandPolicy.TO_CHANGE));
        Optional<Mention> listed = utilities().read(message.text(), namesOf(place));
        return learned.filter(Mention::bare)
                .or(() -> listed.filter(Mention::off))
                .or(() -> learned)
                .or(() -> listed);
    }

    private List<Decision> decisions(Command usual, boolean question, Mention mention, Candidate place) {
        List<Decision> decisions = new ArrayList<>();
        if (mention.bare()) {
            Outage.Kind asking = mention.off() ? Outage.Kind.ASK : Outage.Kind.ASK_IF_ANNOUNCED;
            decisions.add(
                    Decision.Execute.of(new Outage(question ? asking : Outage.Kind.REPORT, mention.utility(), place)));
        }
        if (question
                || scriptOf(usual)
                        .map(Script::name)
                        .equals(Optional.of(mention.utility().category()))) {
            // Words that are read as a report may still ask something.
            boolean wonders = !question && mention.bare() && Vocabulary.SHIPPED.isQuestion(message.text());
            Outage notice =
                    new Outage(wonders ? Outage.Kind.MENTION_OR_DENY : Outage.Kind.MENTION, mention.utility(), place);
            decisions.add(new Decision.Execute(List.of(notice, usual)));
        }
        return decisions;
    }

    /** 还要停多久 and 9号楼不受影响吧 name no single utility. A number to call back must reach a person. */
    private List<Decision> listing(PlaceMatch place) {
        return !message.analyses().personalData(message.text()).isEmpty()
                        || QuestionForms.ONLY_ASKED.occurIn(message.text())
                        || (place.named() && !place.isOne())
                ? List.of()
                : List.of(Decision.Execute.of(
                        new Outage(Outage.Kind.LIST, null, place.isOne() ? place.one() : UNKNOWN_PLACE)));
    }

    private boolean isQuestion(Command command) {
        // Offices entered outages as works, and the interpreter has learned to look for them there.
        return (command instanceof GeneralCommand.Feature feature
                        && feature.name().equals("works-list"))
                || command instanceof GeneralCommand.AnswerQuestions
                || command instanceof GeneralCommand.Ask
                || command instanceof GeneralCommand.Unclear
                || scriptOf(command).filter(Script::answersQuestions).isPresent();
    }

    private Optional<Script> scriptOf(Command command) {
        return command instanceof DialogCommand.Start start
                ? situation.scripts().named(start.script())
                : Optional.empty();
    }

    private double probabilityOf(Verb verb) {
        return readings.where(reading -> !reading.isExact()
                        && reading.labels().stream().allMatch(label -> label.verb() == verb && label.isOutage()))
                .total();
    }

    private UtilityReader utilities() {
        return new UtilityReader(situation.texts());
    }

    private Candidate placeOrHome(PlaceMatch place) {
        HomeAddress home = message.reader().home();
        if (place.isOne()) {
            return place.one();
        }
        return home == null || place.named() ? UNKNOWN_PLACE : home.candidate();
    }

    private List<String> namesOf(PlaceMatch match) {
        PlaceDirectory directory = message.reader().directory();
        return match.places().stream()
                .filter(candidate -> !candidate.value().isEmpty())
                .flatMap(candidate -> directory.place(new PlaceId(Long.parseLong(candidate.value()))).stream())
                .flatMap(place -> directory.selfAndAncestors(place).stream())
                .flatMap(place -> Stream.concat(Stream.of(place.name()), place.aliases().stream()))
                .toList();
    }
}
