package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.EstateWords;
import org.bandeng.interpreter.clause.PlaceChange;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.EmergencyCommand.UpdateEmergency;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Repair;
import org.bandeng.interpreter.reading.AnswerBuilder;
import org.bandeng.interpreter.reading.EmergencyBuilder;

/** Lets an estate's name answer the question for it, whatever the words were taken for. The building that was named before stays. */
record EstateRule(Turn turn, Situation situation, Clause said, Decision decision) {

    Decision apply() {
        if (!reader().directory().hasSeveralEstates() || decision.has(EmergencyCommand.RaiseAlarm.class)) {
            return decision;
        }
        return situation
                .dialogQuestion()
                .filter(OpenQuestion.OfDialog::isForPlace)
                .map(this::answer)
                .orElseGet(() -> situation.emergency() == null
                        ? toReport()
                        : Optional.ofNullable(situation.emergency()).flatMap(this::toAlarm))
                .orElse(decision);
    }

    private Optional<Decision> answer(OpenQuestion.OfDialog asked) {
        return words().answerTo(asked)
                .filter(any -> !isOtherMatter(asked))
                .map(found -> new AnswerBuilder(situation, turn.message())
                        .toDialog(said.words().at(found)))
                .map(answer -> instead(List.of(answer)));
    }

    private boolean isOtherMatter(OpenQuestion.OfDialog asked) {
        return !situation.isAskedBy("emergency")
                && (said.has(Cue.ANOTHER)
                        || (said.isQuestion() && decision.has(GeneralCommand.Ask.class))
                        || (said.statesFault()
                                && decision.each(DialogCommand.Start.class)
                                        .anyMatch(start -> turn.startsReport(start)
                                                && !start.script().equals(asked.script()))));
    }

    /** An estate's name corrects the last report also beside a question about danger, where the rule for a ticket's place does not run. */
    private Optional<Decision> toReport() {
        if (situation.dialogQuestion().isPresent()
                || turn.withStaff()
                || turn.startsReport()
                || decision.has(FollowUpCommand.Relocate.class)) {
            return Optional.empty();
        }
        Optional<KnownTicket> last = situation.ordinaryTickets().stream()
                .limit(1)
                .filter(ticket -> ticket.isInTalk() && !ticket.isEnquiry(situation.scripts()))
                .findFirst();
        if (words().objectsToEstate()) {
            return last.map(ticket -> Decision.of(new CorrectionCommand.AskRepair(Repair.PLACE, List.of(ticket), "")));
        }
        return last.filter(any -> decision.asks(Confirmation.Kind.DANGER) && words().namesEstate())
                .flatMap(ticket -> said.placeChange(ticket)
                        .filter(PlaceChange::alone)
                        .map(change -> instead(change.commands(ticket, said.words()))));
    }

    /** An alarm's estate that was asked for needs no confirmation, and the answer may stand beside other news. */
    private Optional<Decision> toAlarm(Situation.Emergency open) {
        KnownTicket alarm = open.ticket();
        if (!alarm.isOwn() || open.calledOff()) {
            return Optional.empty();
        }
        EmergencyBuilder builder = new EmergencyBuilder(situation, turn.message());
        UpdateEmergency update = builder.update(open, "", false);
        Optional<String> denied = open.estateAsked() ? words().placeAfterDenial(alarm) : Optional.empty();
        if (denied.isPresent()) {
            return Optional.of(Decision.of(new UpdateEmergency(
                    alarm,
                    update.kind(),
                    UpdateEmergency.ELSEWHERE,
                    update.called(),
                    update.need(),
                    update.words().at(PlaceMatch.inWords(denied.get())))));
        }
        boolean awaited = open.estateAsked() || KnownPlace.of(reader(), alarm).lacksEstate();
        boolean otherReport = said.statesFault() && turn.startsReport();
        return Optional.of(update)
                .filter(any -> awaited && !otherReport && words().namesEstate())
                .map(any -> instead(List.of(builder.at(update, said.text()))));
    }

    /** A telephone number and a question about danger stay. */
    private Decision instead(List<Command> commands) {
        List<Command> all = Stream.concat(decision.each(GeneralCommand.SetContact.class), commands.stream())
                .toList();
        return decision.asks(Confirmation.Kind.DANGER) ? decision.withCommands(all) : new Decision.Execute(all);
    }

    private EstateWords words() {
        return new EstateWords(said);
    }

    private MessageReader reader() {
        return turn.message().reader();
    }
}
