package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.AnswerBuilder;
import org.bandeng.interpreter.reading.EmergencyBuilder;
import org.bandeng.nlu.danger.DangerSigns;
import org.bandeng.nlu.danger.Hazard;
import org.bandeng.nlu.danger.Triage;

/** The rules for words that speak of danger. The detector decides, and no interpreter can overrule it. */
record DangerRules(Turn turn, Situation situation, Message message, Readings readings) {

    DangerRules(Turn turn) {
        this(turn, turn.situation(), turn.message(), turn.readings());
    }

    Decision alarm() {
        Decision read = turn.decision();
        if (!turn.hasFreeWords()) {
            return turn.as(DangerAtWork::new).apply();
        }
        Optional<Confirmation> asked = situation.confirmation(Confirmation.Kind.DANGER);
        if (asked.isPresent() && (isAlarm() || isCry())) {
            return Decision.of(new AnswerBuilder(situation, message).confirmedAlarm(asked.get()));
        }
        if (!isAlarm() || situation.scripts().forEvent("emergency").isEmpty()) {
            return read;
        }
        EmergencyBuilder builder = new EmergencyBuilder(situation, message);
        Situation.Emergency open = situation.emergency();
        if (open == null
                || (builder.isSecondEmergency(open) && readings.probabilityOf(Verb.RELOCATE) < Thresholds.SURE)) {
            Stream<GeneralCommand.AnswerFeature> answered = read.each(GeneralCommand.AnswerFeature.class)
                    .filter(answer -> !answer.value().isEmpty()
                            && !answer.question().options().isEmpty());
            return new Decision.Execute(
                    Stream.concat(answered, Stream.of(builder.alarm(message.alarm(), message.text())))
                            .toList());
        }
        boolean stays = !readings.all().isEmpty()
                && read.has(
                        EmergencyCommand.UpdateEmergency.class,
                        EmergencyCommand.AllClear.class,
                        DialogCommand.Answer.class);
        return stays ? read : Decision.of(builder.update(open, "", false));
    }

    /** A weak sign in what is clearly an answer or a follow-up gets a question instead. A rescuer's news is no second alarm. */
    private boolean isAlarm() {
        if (message.alarm().isEmpty() || mayBeBid()) {
            return false;
        }
        boolean calm = readings.probabilityOf(
                        FollowUpCommand.class,
                        DialogCommand.Answer.class,
                        GeneralCommand.Deny.class,
                        GeneralCommand.Work.class,
                        GeneralCommand.Complain.class,
                        EmergencyCommand.NoDanger.class)
                >= Thresholds.LIKELY;
        boolean rescues = ofRescuer() >= Thresholds.SURE && !message.place().named();
        // 停电了, then 快来人吧, is impatience more often than not.
        boolean urges = situation.isTakingReport() && situation.vagueOpening().isEmpty() && isCry();
        return !rescues && (message.alarmProbability() >= Thresholds.CLEAR_ALARM || !(calm || urges));
    }

    /** During a repair, a bare 120 may be what the sender would pay, so it gets the question. Any word beside it ends that doubt. */
    private boolean mayBeBid() {
        return JobText.among(List.of(), message.text()).isAmountInDigitsOnly()
                && situation.emergency() == null
                && situation.confirmation(Confirmation.Kind.DANGER).isEmpty()
                && situation.dialogQuestion().isEmpty()
                && !situation.sender().withStaff()
                && situation.ordinaryTickets().stream()
                        .anyMatch(ticket -> ticket.quoted()
                                || (ticket.status() == KnownTicket.Status.ACCEPTED && ticket.isInTalk()));
    }

    private boolean isCry() {
        return message.alarm().equals(Hazard.GENERAL.kind());
    }

    /** Returns the probability that an assignee writes about their emergency. */
    private double ofRescuer() {
        return readings.probabilityOf(command -> command instanceof GeneralCommand.Work work
                && situation.tickets().stream()
                        .filter(ticket -> ticket.isOpen() && ticket.number().equals(work.ticket()))
                        .anyMatch(ticket -> ticket.urgent()
                                || situation.isScript(ticket.script(), script -> script.isForEvent("emergency"))));
    }

    /** The ordinary answer comes too, so that the report is taken even if the resident never replies. */
    Decision question() {
        Decision ordinary = turn.decision();
        Optional<DangerSigns.Sign> sign = message.dangerSign().filter(any -> !isEnquiryAfterHearsay());
        // A language model can cause this question, but no alarm.
        boolean suspected = sign.isPresent()
                || !message.alarm().isEmpty()
                || readings.probabilityOf(Verb.RAISE_ALARM) > 0
                || alarmsWithReport();
        if (!suspected
                || situation.isInDanger()
                || ordinary.has(GeneralCommand.Deny.class, EmergencyCommand.class)
                || ofRescuer() >= Thresholds.LIKELY) {
            return ordinary;
        }
        String call = message.after(Triage.NONE).isSelfHarm()
                ? situation.texts().render("crisis-number", Map.of())
                : sign.map(DangerSigns.Sign::call).orElse("");
        Confirmation question = new Confirmation(Confirmation.Kind.DANGER, List.of(), message.text(), 0, call);
        return !question.isAboutCrisis(situation.texts()) && retellsDanger()
                ? withOpenQuestion(ordinary)
                : new Decision.Confirm(noted(ordinary).commands(), question);
    }

    /** Returns whether the words only go on about a danger that the question has covered. A hazard in the present may be a new one. */
    private boolean retellsDanger() {
        return message.alarm().isEmpty()
                && situation.sender().dangersAsked().containsAll(message.hazards())
                && (turn.said().isPastOrSupposed() || (!message.mayTellOfHarm() && !hasChosenAlarm()));
    }

    /** A language model may know a danger that has none of our words. */
    private boolean hasChosenAlarm() {
        return turn.isChosen() && readings.probabilityOf(Verb.RAISE_ALARM) > 0;
    }

    /** An unanswered question stays open, because people finish their story before they read the replies. */
    private Decision withOpenQuestion(Decision ordinary) {
        return situation
                .confirmation(Confirmation.Kind.DANGER)
                .filter(_ -> ordinary instanceof Decision.Execute)
                .<Decision>map(open -> new Decision.Confirm(
                        noted(ordinary).commands(), open.withWords(open.words() + "，" + message.text()), true))
                .orElse(ordinary);
    }

    /** The question about danger takes the place of that about a job, whose card still offers the step. */
    private Decision noted(Decision ordinary) {
        if (ordinary instanceof Decision.Confirm asked && asked.asks(Confirmation.Kind.WORK)) {
            return ordinary.withFirst(new GeneralCommand.Work(
                    JobSteps.ASIDE, asked.question().tickets().get(0), message.text(), true));
        }
        return ordinary.commands().isEmpty() ? Decision.of(turn.safe()) : ordinary;
    }

    /** Two harmless pieces of a story can be a danger together: 家里没电了, then 我妈要用制氧机. */
    private boolean alarmsWithReport() {
        return turn.subject() instanceof Subject.OfTicket about
                && turn.isInStory()
                && about.ticket().today()
                && message.mayTellOfHarm()
                && message.alarmsAfter(about.ticket().words());
    }

    private boolean isEnquiryAfterHearsay() {
        return turn.said().isHearsay()
                && !message.after(Triage.NONE).isPersonal()
                && readings.probabilityOf(Verb.ASK) >= Thresholds.LIKELY;
    }
}
