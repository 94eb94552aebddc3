package org.bandeng.interpreter;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.Confirmation;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.nlu.danger.AdviceTopics;
import org.bandeng.nlu.danger.AlarmDenial;
import org.bandeng.nlu.danger.RescueCalls;

/** Makes the commands for an emergency. */
public record EmergencyBuilder(Situation situation, Message message) {

    private static final String UNSPECIFIC = "help";

    /**
     * The dangers whose advice may replace that of another. The model takes anybody who is trapped for somebody in a lift or a
     * flood, and that advice could kill them in a fire.
     */
    private static final Set<String> OVERRIDING = Set.of("fire", "gas", "electric", "injury");

    /** The probability that a second kind of danger needs before the advice changes. */
    private static final double OTHER_DANGER = 0.95;

    /** Within this time, an alarm without a place is at the place of the last report: 电梯坏了, then 里面有人. */
    private static final Duration SAME_PLACE = Duration.ofMinutes(10);

    public Command alarm(String kind, String text) {
        Input.Words words = message.words(text);
        String known = kind.isEmpty() ? UNSPECIFIC : kind;
        DangerSubject subject = new DangerSubject(situation, known, words, message.analyses());
        Optional<String> opening = subject.opening();
        Optional<KnownTicket> raised = subject.ticket().filter(any -> opening.isEmpty());
        Input.Words located = raised.map(ticket -> isFiner(words, ticket) ? words : ticket.locate(words))
                .orElseGet(() -> located(words));
        return new EmergencyCommand.RaiseAlarm(
                known,
                AdviceTopics.of(known, text),
                RescueCalls.isStated(known, text),
                withoutUnitRequired(opening.map(first -> located.withText(text + "，" + first))
                        .orElse(located)),
                raised.map(KnownTicket::number).orElse(""));
    }

    /** Rescuers need the flat, even if the repair had only the building. */
    private static boolean isFiner(Input.Words words, KnownTicket ticket) {
        PlaceMatch place = words.analysis().place();
        return place.isOne() && !ticket.place().startsWith(place.one().name());
    }

    private Input.Words located(Input.Words words) {
        return words.analysis().place().named() || situation.emergency() != null
                ? words
                : atPlaceJustNamed(words)
                        .or(() -> situation
                                .openTicketWithin(SAME_PLACE)
                                .filter(KnownTicket::isOwn)
                                .map(ticket -> ticket.locate(words)))
                        .orElse(words);
    }

    /** The address may come first, as a message of its own: 7号楼4单元, then 着火了. */
    private Optional<Input.Words> atPlaceJustNamed(Input.Words words) {
        return situation
                .dialogQuestion()
                .map(asked -> message.words(asked.opening()).analysis().place())
                .filter(PlaceMatch::isOne)
                .map(place -> words.withAnalysis(words.analysis().withPlace(place)));
    }

    /** In an emergency, 3号楼 is enough to send somebody. They will find the unit. */
    static Input.Words withoutUnitRequired(Input.Words words) {
        return words.withAnalysis(
                words.analysis().withPlace(words.analysis().place().outdoors()));
    }

    /** Builds the update for a label's kind: empty, {@code hurry}, {@code called} or {@code question}. */
    public EmergencyCommand.UpdateEmergency update(Situation.Emergency open, String kind, boolean called) {
        String danger = presentDanger(open);
        boolean other = !danger.equals(open.kind());
        String need = AdviceTopics.of(danger, message.text());
        // The reply to "hurry" names the numbers.
        boolean needsNumbers = !called
                && (need.equals("cannot-call") || (kind.isEmpty() && RescueCalls.isStillNeeded(message.text())));
        String asked = needsNumbers ? "hurry" : kind;
        boolean asks = asked.equals("question")
                || (!asked.equals("hurry") && QuestionReader.hasFormOfQuestion(message.text()));
        boolean returned = open.calledOff() || takesBackDenial();
        boolean needsAdvice = other || asks || open.calledOff() || (returned && asked.isEmpty());
        String wants = needsAdvice ? "advice" : asked.isEmpty() ? "more" : asked;
        Input.Words words = message.words();
        return new EmergencyCommand.UpdateEmergency(
                open.ticket(),
                danger,
                wants,
                called,
                returned,
                need,
                words.withAnalysis(words.analysis().withPlace(PlaceMatch.NOWHERE)));
    }

    private String presentDanger(Situation.Emergency open) {
        String found = message.alarmProbability() >= OTHER_DANGER ? message.alarm() : "";
        boolean replaces = open.kind().equals(UNSPECIFIC) ? !found.isEmpty() : OVERRIDING.contains(found);
        return replaces ? found : open.kind();
    }

    /** 没事了 only leads to a question, so 又不行了 finds the emergency not yet called off. */
    private boolean takesBackDenial() {
        return situation.confirmation(Confirmation.Kind.STILL_DANGER).isPresent()
                && (!message.alarm().isEmpty() || !AlarmDenial.isIn(message.text(), message.analyses()));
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
        PlaceMatch place = message.reader().correctedPlace(placeWords, update.ticket());
        boolean news = place.isClear()
                && !update.ticket().place().startsWith(place.one().name());
        Input.Words words = update.words();
        return new EmergencyCommand.UpdateEmergency(
                update.ticket(),
                update.kind(),
                update.wants(),
                update.called(),
                update.returned(),
                update.need(),
                news ? words.withAnalysis(words.analysis().withPlace(place)) : words);
    }

    /** Returns whether a danger needs a ticket of its own, because it is in another building or follows the all-clear. */
    public boolean isSecondEmergency(Situation.Emergency open) {
        PlaceMatch place = message.words().analysis().place();
        boolean otherKind = !List.of(UNSPECIFIC, open.kind()).contains(message.alarm());
        return message.reader().isOtherBuilding(place, open.ticket().placeId())
                || (open.calledOff() && (otherKind || place.named()));
    }
}
