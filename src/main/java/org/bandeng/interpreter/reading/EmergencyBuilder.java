package org.bandeng.interpreter.reading;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.HomeAddress;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.PlaceCompletion;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.EstateWords;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.nlu.danger.AdviceTopics;
import org.bandeng.nlu.danger.Hazard;
import org.bandeng.nlu.danger.RescueCalls;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.nlu.place.PlaceReading;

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
                atOnce(located.withText(whole)),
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
                .filter(place -> place.isOne() || place.lacksEstate())
                .map(place -> words.at(place));
    }

    /** In an emergency, 3号楼 is enough to send somebody, and of several estates the right one is. The rest is asked afterwards. */
    Input.Words atOnce(Input.Words words) {
        MessageReader reader = message.reader();
        PlaceMatch place = words.place().outdoors();
        if (place.isClear() || !reader.directory().hasSeveralEstates()) {
            return words.at(place);
        }
        PlaceReading said = reader.read(
                words.text(), place.isOne() ? reader.placeWithId(place.one().value()) : null);
        HomeAddress home = reader.home();
        boolean atHome =
                home != null && said.estates().equals(List.of(reader.directory().compoundOf(home.place())));
        if (!place.named() && (said.estates().size() != 1 || situation.isAskedBy("emergency") || mayBeAtJob(said))) {
            return words;
        }
        if (!place.named() && home != null && atHome) {
            return words.at(new PlaceMatch(List.of(home.candidate()), true, true));
        }
        String inside = said.written().inside();
        return words.at(
                said.estates().size() == 1
                        ? MessageReader.only(said.estates().get(0), inside.isEmpty() ? "" : "（" + inside + "）")
                        : PlaceMatch.inWords(said.written().text()));
    }

    /** An alarm that is left without a place gets that of the colleague's job, which says more than its estate. */
    private boolean mayBeAtJob(PlaceReading said) {
        return !said.namesEstate()
                && message.reader().home() == null
                && situation.jobs().stream()
                        .anyMatch(job -> job.status() == KnownTicket.Status.ACCEPTED && job.placeId() != null);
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
        PlaceMatch place =
                new EstateWords(Clause.of(situation, message).read(placeWords)).mentionsEstateInPassing(update.ticket())
                        ? PlaceMatch.NOWHERE
                        : withBuildingOf(update.ticket(), message.correctedPlace(placeWords, update.ticket()));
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

    /** An alarm's bare B2 is a building only once its estate is known. */
    private PlaceMatch withBuildingOf(KnownTicket alarm, PlaceMatch place) {
        return place.isOne()
                ? new PlaceCompletion(message.reader(), null, "")
                        .withBuildingIn(alarm.words(), place)
                        .outdoors()
                : place;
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
        return isOtherBuilding(open, place) || (denied && otherKind) || (open.calledOff() && place.named());
    }

    /** While an estate is in doubt only the buildings' numbers can differ, because people repeat the alarm with the right estate. */
    private boolean isOtherBuilding(Situation.Emergency open, PlaceMatch place) {
        MessageReader reader = message.reader();
        KnownTicket alarm = open.ticket();
        boolean corrects =
                open.estateAsked() && reader.read(message.text(), null).namesEstate();
        if (!corrects && !place.lacksEstate() && !KnownPlace.of(reader, alarm).lacksEstate()) {
            return reader.isOtherBuilding(place, alarm.placeId());
        }
        String first = buildingIn(corrects ? alarm.words() : alarm.place());
        String second = buildingIn(message.text());
        return !first.isEmpty() && !second.isEmpty() && !first.equals(second);
    }

    private String buildingIn(String words) {
        String inside = message.reader().read(words, null).written().inside();
        return inside.substring(
                0, Math.max(0, Math.max(inside.indexOf("号楼"), Math.max(inside.indexOf('栋'), inside.indexOf('座')))));
    }

    /** The detector guesses the kind of a short follow-up badly: 还在抽. */
    private boolean addsHazard(Situation.Emergency open) {
        Triage known = open.ticket().triage();
        return !known.hazards().containsAll(message.after(known).hazards());
    }
}
