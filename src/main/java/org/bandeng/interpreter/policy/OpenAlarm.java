package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.reading.AnswerBuilder;
import org.bandeng.interpreter.reading.EmergencyBuilder;
import org.bandeng.nlu.danger.Triage;

/**
 * Decides what runs while an alarm is open. Unless it is clearly another matter, a message gives the place, denies the danger or is
 * news of it. So its words reach the alarm's ticket, and no other script answers them.
 */
final class OpenAlarm {

    private final Situation situation;
    private final Message message;
    private final KnownTicket alarm;
    private final boolean exact;
    private final Triage triage;
    private final Situation.Emergency emergency;
    private final AlarmSubject subject;
    private final OtherMatters others;

    OpenAlarm(Turn turn, KnownTicket alarm) {
        this.situation = turn.situation();
        this.message = turn.message();
        this.alarm = alarm;
        this.exact = turn.isExact();
        this.triage = message.after(alarm.triage());
        Situation.Emergency recent = situation.emergency();
        this.emergency =
                recent == null ? new Situation.Emergency(triage.hazard().kind(), alarm, false) : recent;
        this.subject = new AlarmSubject(situation, alarm);
        this.others = new OtherMatters(turn, turn.said(), triage, situation.isInDanger(), exact);
    }

    Decision applyTo(Decision decision) {
        if (decision instanceof Decision.Clarify which
                && which.command().reply().equals("picture")) {
            return others.acute()
                    ? Decision.of(new FollowUpCommand.Comment(alarm, "picture", message.words()))
                    : decision;
        }
        if (deniesOnlyEstate(decision)) {
            return decision;
        }
        if (callsOff(decision)) {
            return Decision.of(new EmergencyCommand.AllClear(alarm, message.words()));
        }
        List<Command> kept = decision.commands().stream().filter(this::runs).toList();
        boolean unchanged = kept.size() == decision.commands().size() && mayAsk(decision);
        boolean complete = exact
                || !(decision instanceof Decision.Execute)
                || kept.stream().anyMatch(this::isOtherMatter);
        return unchanged && complete && !deniesDanger(decision) ? decision : aboutAlarm(withPlace(kept), decision);
    }

    private static boolean deniesOnlyEstate(Decision decision) {
        return decision.each(EmergencyCommand.UpdateEmergency.class)
                .anyMatch(update -> update.wants().equals(EmergencyCommand.UpdateEmergency.ELSEWHERE));
    }

    private boolean deniesDanger(Decision decision) {
        return !exact && !decision.mayDecline() && others.acute() && soundsLikeDenial() && isDenial(decision);
    }

    private Decision aboutAlarm(List<Command> commands, Decision decision) {
        if (isDenial(decision)) {
            commands.removeIf(command -> !(command instanceof GeneralCommand.SetContact)
                    && !message.place().named());
            return new Decision.Confirm(
                    commands, Confirmation.of(Confirmation.Kind.STILL_DANGER, List.of(alarm.number()), message.text()));
        }
        if (commands.stream().noneMatch(this::storesWords)) {
            commands.add(news(decision));
        }
        return new Decision.Execute(commands);
    }

    private boolean runs(Command command) {
        if (takesPlaceForNote(command)) {
            return false;
        }
        if (!subject.isNamedBy(command)) {
            return subject.reachesStaff(command) || isLongAgo() || others.admits(command);
        }
        if (command instanceof FollowUpCommand about) {
            return about instanceof FollowUpCommand.Relocate
                    || about.reply().equals("picture")
                    || (exact && about instanceof FollowUpCommand.ShowStatus)
                    || (exact && about instanceof FollowUpCommand.Withdraw && !alarm.staffOnly());
        }
        return command instanceof EmergencyCommand.UpdateEmergency
                || command instanceof DialogCommand.Answer
                || (exact && !AlarmSubject.cancels(command, situation));
    }

    /** A repairer who is asked where the danger is names the door of his job, and that is no note on the job. */
    private boolean takesPlaceForNote(Command command) {
        return !exact
                && situation.emergency() != null
                && (situation.isAskedBy("emergency")
                        || KnownPlace.of(message.reader(), alarm).isVague())
                && message.place().named()
                && command instanceof GeneralCommand.Work work
                && JobSteps.isNote(work.action());
    }

    /** Staff may leave the ticket open for days. */
    private boolean isLongAgo() {
        return situation.emergency() == null && !alarm.isToldWithin(Situation.Emergency.SAME_TALK);
    }

    private boolean isOtherMatter(Command command) {
        return !subject.isNamedBy(command) && (!subject.reachesStaff(command) || others.isCalm() || isLongAgo());
    }

    private boolean mayAsk(Decision decision) {
        if (decision instanceof Decision.Confirm confirm) {
            Confirmation asked = confirm.question();
            return asked.tickets().contains(alarm.number())
                    ? asked.kind() == Confirmation.Kind.RELOCATE
                            || (exact && asked.kind() == Confirmation.Kind.STILL_DANGER)
                    : confirm.again()
                            || isLongAgo()
                            || asked.tickets().stream()
                                    .flatMap(number -> situation.ticket(number).stream())
                                    .allMatch(others::isMeant);
        }
        return decision instanceof Decision.Execute || exact || !others.acute();
    }

    /** Nobody can be sent without the place, whatever else the words say. */
    private List<Command> withPlace(List<Command> kept) {
        List<Command> commands = new ArrayList<>(kept);
        if (situation.isAskedBy("emergency")
                && message.place().named()
                && kept.stream().noneMatch(DialogCommand.class::isInstance)) {
            commands.add(0, new AnswerBuilder(situation, message).toDialog(message.words()));
        }
        return commands;
    }

    /** Nobody is invited to call off help for a casualty, or for somebody in despair. A further danger outweighs any denial beside it. */
    private boolean isDenial(Decision decision) {
        if (emergency.calledOff() || triage.isSelfHarm() || triage.needsStaff() || tellsOfFurtherDanger()) {
            return false;
        }
        // No model reads these words, and their writer could not read the question.
        if (message.isForeign()) {
            return false;
        }
        if (decision.any(this::ends) || asksToEnd(decision)) {
            return exact || !needsAdvice();
        }
        boolean stillAsked =
                situation.confirmation(Confirmation.Kind.STILL_DANGER).isPresent()
                        && !decision.has(EmergencyCommand.UpdateEmergency.class);
        return soundsLikeDenial() || (stillAsked && message.alarmProbability() < Thresholds.CLEAR_ALARM);
    }

    /** The interpreter takes a plan such as 我出去帮她 for "nobody need come". */
    private boolean needsAdvice() {
        return !message.deniesAlarm() && !message.need(triage).isEmpty();
    }

    /** 说错了 before an address only corrects the place. */
    private boolean soundsLikeDenial() {
        return !message.place().named() && message.alarmProbability() < Thresholds.CLEAR_ALARM && message.deniesAlarm();
    }

    /**
     * The alarm stays, but other matters are taken again. 取消 ends the question for the place, and where the bot does not ask about the
     * danger, an exact 撤回 is the denial. Despair says 算了 too, so there it takes the full words.
     */
    private boolean callsOff(Decision decision) {
        boolean allClear = others.said().isListed("all-clear");
        if (triage.isSelfHarm()) {
            return allClear;
        }
        if (triage.needsStaff()) {
            return allClear || (exact && (decision.any(this::ends) || asksToEnd(decision)));
        }
        return exact
                && situation.isAskedBy("emergency")
                && decision.any(command -> AlarmSubject.cancels(command, situation));
    }

    private boolean tellsOfFurtherDanger() {
        return !alarm.triage().hazards().containsAll(triage.hazards());
    }

    private boolean ends(Command command) {
        return AlarmSubject.cancels(command, situation)
                || (subject.isNamedBy(command)
                        && command.is(
                                EmergencyCommand.AllClear.class,
                                EmergencyCommand.NoDanger.class,
                                FollowUpCommand.Withdraw.class,
                                FollowUpCommand.Fixed.class));
    }

    private boolean asksToEnd(Decision decision) {
        return decision instanceof Decision.Confirm confirm
                && confirm.question().tickets().contains(alarm.number())
                && decision.asks(Confirmation.Kind.WITHDRAW, Confirmation.Kind.SOLVED);
    }

    private boolean storesWords(Command command) {
        return command.is(EmergencyCommand.class, GeneralCommand.SetContact.class)
                || isOtherMatter(command)
                || (command instanceof DialogCommand.Answer answer
                        && answer.words().place().isClear());
    }

    private Command news(Decision decision) {
        if (emergency.calledOff() && !tellsOfFurtherDanger()) {
            return new EmergencyCommand.AllClear(alarm, message.words());
        }
        boolean hurry = decision.has(FollowUpCommand.Urge.class, FollowUpCommand.Complain.class);
        EmergencyBuilder builder = new EmergencyBuilder(situation, message);
        EmergencyCommand.UpdateEmergency update = builder.update(emergency, hurry ? "hurry" : "", false);
        KnownPlace place = KnownPlace.of(message.reader(), alarm);
        boolean unplaced = (place.isVague() || place.lacksEstate())
                && !situation.isAskedBy("emergency")
                && !decision.has(FollowUpCommand.Relocate.class);
        return unplaced ? builder.at(update, message.text()) : update;
    }
}
