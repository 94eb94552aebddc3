package org.bandeng.interpreter.reading;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.nlu.danger.AdviceTopics;
import org.bandeng.nlu.danger.Hazard;
import org.bandeng.nlu.danger.RescueCalls;
import org.bandeng.nlu.danger.Triage;

/** Makes the commands for an emergency. */
public record EmergencyBuilder(Situation situation, Message message) {

    private static final String UNSPECIFIC = "help";

    /** Within this time, an alarm without a place is at the place of the last report: 电梯坏了, then 里面有人. */
    private static final Duration SAME_PLACE = Duration.ofMinutes(10);

    public Command alarm(String kind, String text) {
        Input.Words words = message.words(text);
        String known = kind.isEmpty() ? UNSPECIFIC : kind;
        DangerSubject subject = new DangerSubject(situation, known, words, message.reader());
        Optional<String> opening = subject.opening();
        Optional<KnownTicket> raised = subject.ticket().filter(any -> opening.isEmpty());
        Input.Words located = raised.map(
                        ticket -> isFiner(words, ticket) ? words : KnownPlace.locate(message.reader(), ticket, words))
                .orElseGet(() -> located(words));
        String whole = opening.map(first -> text + "，" + first)
                .orElse(text.equals(message.text()) ? message.sentence() : text);
        Triage triage = Triage.of(raised.map(KnownTicket::words).orElse(""), message.analyses())
                .after(whole, message.analyses())
                .orKind(known);
        return new EmergencyCommand.RaiseAlarm(
                known,
                AdviceTopics.of(known, text),
                triage,
                withoutUnitRequired(located.withText(whole)),
                raised.map(KnownTicket::number).orElse(""));
    }

    /** Rescuers need the flat, even if the repair had only the building. */
    private static boolean isFiner(Input.Words words, KnownTicket ticket) {
        PlaceMatch place = words.place();
        return place.isOne() && !ticket.isWithin(place.one().name());
    }

    private Input.Words located(Input.Words words) {
        return words.place().named() || situation.emergency() != null
                ? words
                : atPlaceJustNamed(words)
                        .or(() -> situation
                                .openTicketWithin(SAME_PLACE)
                                .filter(KnownTicket::isOwn)
                                .map(ticket -> KnownPlace.locate(message.reader(), ticket, words)))
                        .orElse(words);
    }

    /** The address may come first, as a message of its own: 7号楼4单元, then 着火了. */
    private Optional<Input.Words> atPlaceJustNamed(Input.Words words) {
        return situation
                .dialogQuestion()
                .map(asked -> message.words(asked.opening()).place())
                .filter(PlaceMatch::isOne)
                .map(place -> words.at(place));
    }

    /** In an emergency, 3号楼 is enough to send somebody. They will find the unit. */
    static Input.Words withoutUnitRequired(Input.Words words) {
        return words.at(words.place().outdoors());
    }

    /** Builds the update for a label's kind: empty, {@code hurry}, {@code called} or {@code question}. */
    public EmergencyCommand.UpdateEmergency update(Situation.Emergency open, String kind, boolean called) {
        Triage triage = message.after(open.ticket().triage().orKind(open.kind()));
        String danger = triage.hazard().kind();
        String need = message.need(triage);
        // Staff must know at once that the sender reaches no rescuers.
        boolean unaided = !called
                && (need.equals("cannot-call") || (kind.isEmpty() && RescueCalls.isStillNeeded(message.text())));
        String asked = unaided ? "hurry" : kind;
        boolean asks = asked.equals("question") || (!asked.equals("hurry") && QuestionForms.isQuestion(message.text()));
        String wants = asks ? "advice" : asked.isEmpty() ? "more" : asked;
        Input.Words words = message.words();
        return new EmergencyCommand.UpdateEmergency(
                open.ticket(), danger, wants, triage.called(), need, words.at(PlaceMatch.NOWHERE));
    }

    /** Makes the command for a yes to the question whether the danger goes on. */
    Command stillInDanger() {
        Situation.Emergency open = situation.emergency();
        return open == null ? alarm(message.alarm(), message.text()) : update(open, "hurry", false);
    }

    Command noDanger(KnownTicket ticket, String denial) {
        String category = new ReportBuilder(situation, message).category(ticket.words() + " " + denial);
        return new EmergencyCommand.NoDanger(ticket, category, message.words(denial));
    }

    /** Frightened people give their address in pieces, so a unit alone is in the emergency's building. */
    public EmergencyCommand.UpdateEmergency at(EmergencyCommand.UpdateEmergency update, String placeWords) {
        PlaceMatch place = message.correctedPlace(placeWords, update.ticket());
        boolean news = place.isClear()
                && !update.ticket().place().startsWith(place.one().name());
        Input.Words words = update.words();
        return new EmergencyCommand.UpdateEmergency(
                update.ticket(),
                update.kind(),
                update.wants(),
                update.called(),
                update.need(),
                news ? words.at(place) : words);
    }

    /** Returns whether a danger needs a ticket of its own, because it is in another building or follows the all-clear. */
    public boolean isSecondEmergency(Situation.Emergency open) {
        PlaceMatch place = message.place();
        // Somebody who falls ill afterwards still needs the card of the fumes, but no longer has to hide from an
        // attacker.
        boolean aftermath = message.alarm().equals(Hazard.ILLNESS.kind())
                && !(open.calledOff() && open.kind().equals(Hazard.VIOLENCE.kind()));
        boolean otherKind = !aftermath && !List.of(UNSPECIFIC, open.kind()).contains(message.alarm());
        boolean denied = open.calledOff()
                || (situation.confirmation(Confirmation.Kind.STILL_DANGER).isPresent() && addsHazard(open));
        return message.reader().isOtherBuilding(place, open.ticket().placeId())
                || (denied && otherKind)
                || (open.calledOff() && place.named());
    }

    /** The detector guesses the kind of a short follow-up badly: 还在抽. */
    private boolean addsHazard(Situation.Emergency open) {
        Triage known = open.ticket().triage();
        return !known.hazards().containsAll(message.after(known).hazards());
    }
}
