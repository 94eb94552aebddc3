package org.bandeng.interpreter.reading;

import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.FollowUpCommand.Schedule;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.nlu.time.LeaveReader;
import org.bandeng.nlu.time.VisitTimeChange;
import org.bandeng.nlu.time.VisitTimeReader;

/** Makes the commands about the time of a visit. The label says what the sender does, and {@link VisitTimeReader} finds the time. */
public record ScheduleBuilder(Situation situation, Message message) {

    private static final String TIME = "visit-time";
    private static final String YES = "visit-yes";
    private static final String NO = "visit-no";

    /** The labels whose words a step of an appointment passes on anyway. */
    private static final Set<String> REMARKS = Set.of("Comment", "Work:tell-resident", "Work:accept");

    static boolean isAboutVisit(Label label) {
        return List.of(TIME, YES, NO).contains(label.kind());
    }

    /** Reads a bare yes or no right after a proposal, or after its ticket's number. */
    Optional<Command> exact() {
        Optional<KnownTicket> numbered = situation.tickets().stream()
                .filter(ticket ->
                        ticket.visit().awaitsSender() && message.text().startsWith(ticket.number()))
                // 1013 好了 and 1013 不用了 are about the repair.
                .filter(ticket -> !message.text().contains("了"))
                .findFirst();
        String text = message.text()
                .substring(numbered.map(ticket -> ticket.number().length()).orElse(0))
                .strip();
        boolean yes = YesNo.isYes(text);
        boolean otherwiseAsked = situation.sender().withStaff()
                || situation.emergency() != null
                || situation.dialogQuestion().isPresent();
        if (otherwiseAsked || AnswerPatterns.hasQuestionMark(text) || !(yes || YesNo.isNo(text))) {
            return Optional.empty();
        }
        return numbered.or(() -> situation.tickets().stream()
                        .filter(ticket -> ticket.visit().stage() == KnownTicket.Visit.Stage.ASKED)
                        .findFirst())
                .map(ticket -> new Schedule(
                        ticket, yes ? Schedule.Step.AGREE : Schedule.Step.DECLINE, null, true, message.words()));
    }

    /** Returns one label for a message whose parts are all about the same visit: 三点不行，四点吧. Other labels pass unchanged. */
    List<Label> joined(List<Label> labels) {
        List<Label> steps =
                labels.stream().filter(ScheduleBuilder::isAboutVisit).toList();
        if (steps.isEmpty()) {
            return labels;
        }
        Label first = steps.stream()
                .filter(label -> label.kind().equals(NO))
                .findFirst()
                .orElse(steps.get(0));
        // A part that names no job goes on with the part that does: 插座那单我接了，周二十点去.
        long jobs = labels.stream()
                .flatMap(label -> first.verb() == Verb.WORK
                        ? names().in(label.words(), ticketsFor(label)).stream()
                                .limit(1)
                                .map(KnownTicket::number)
                        : Stream.of(label.target()))
                .distinct()
                .count();
        boolean together = jobs <= 1
                && labels.stream()
                        .allMatch(label -> label.verb() == first.verb()
                                && (isAboutVisit(label) || REMARKS.contains(label.name())));
        return together ? List.of(first.withWords(message.text())) : labels;
    }

    /** Without a time that can be read, the words are only passed on. */
    public Optional<Command> build(Label label) {
        Input.Words words = message.words(label.words());
        return ticketOf(label)
                .map(ticket -> step(label.kind(), ticket, words)
                        .orElseGet(() -> ticket.isAssigned()
                                ? new GeneralCommand.Work(JobSteps.TELL_RESIDENT, ticket.number(), words.text(), true)
                                : new FollowUpCommand.Comment(ticket, TIME, words)));
    }

    /** 明天下午能来吗 proposes a time. Any other question about the time is answered with the one that was named. */
    Optional<Command> question(KnownTicket ticket, Input.Words words) {
        Optional<Command> proposal = timeIn(words, ticket)
                .filter(time -> time.end().isBefore(time.start().plusDays(1))
                        && !ticket.visit().hasTime())
                .map(time -> new Schedule(ticket, Schedule.Step.PROPOSE, time, false, words));
        return proposal.or(() -> ticket.visit().hasTime()
                ? Optional.of(new Schedule(ticket, Schedule.Step.ASK, null, false, words))
                : Optional.empty());
    }

    private Optional<Command> step(String kind, KnownTicket ticket, Input.Words words) {
        LocalDateTime standing = ticket.visit().start();
        // 好的，明天见 and 明天不行 name the time that they answer.
        Optional<Command> proposal = timeIn(words, ticket)
                .filter(time -> kind.equals(TIME)
                        || standing == null
                        || standing.isBefore(time.start())
                        || standing.isAfter(time.end()))
                .map(time -> new Schedule(ticket, Schedule.Step.PROPOSE, time, false, words));
        return proposal.or(
                () -> withoutTime(kind, ticket, words).map(step -> new Schedule(ticket, step, null, false, words)));
    }

    /** Whoever wants another time than the agreed one, and names none, is told how to change it. */
    private Optional<Schedule.Step> withoutTime(String kind, KnownTicket ticket, Input.Words words) {
        if (kind.equals(TIME)) {
            return Optional.of(Schedule.Step.DECLINE)
                    .filter(step -> ticket.visit().stage() == KnownTicket.Visit.Stage.AGREED);
        }
        return Optional.of(kind.equals(YES) ? Schedule.Step.AGREE : refusal(ticket, words));
    }

    /** A no to an agreed time calls the visit off, unless it is about another day. */
    private Schedule.Step refusal(KnownTicket ticket, Input.Words words) {
        LocalDateTime agreed = ticket.visit().start();
        return ticket.visit().stage() == KnownTicket.Visit.Stage.AGREED
                        && agreed != null
                        && VisitTimeReader.refuses(message.reader().now(), words.text(), agreed)
                ? Schedule.Step.CANCEL
                : Schedule.Step.DECLINE;
    }

    /** A resident's 晚上七点以后 says when they are usually at home, while a repairer's 下午三点 means today. Followers agree on nothing. */
    private Optional<Schedule.Period> timeIn(Input.Words words, KnownTicket ticket) {
        LocalDateTime now = message.reader().now();
        // The day on which a repairer is back is no offer of a visit, even if the model reads it as one.
        LeaveReader leave = new LeaveReader(now.toLocalDate(), words.text());
        if (ticket.isAssigned() && (leave.namesReturn() || leave.isCommand())) {
            return Optional.empty();
        }
        LocalDateTime standing = ticket.visit().start();
        return (standing == null
                        ? VisitTimeReader.read(now, words.text(), ticket.isAssigned() ? now : null)
                        : new VisitTimeChange(now, standing).read(words.text()))
                .filter(time -> ticket.isOpen() && (ticket.isOwn() || ticket.isAssigned()))
                .map(time -> new Schedule.Period(time.from(), time.to()));
    }

    /**
     * Returns the ticket that words are about: the one that they name, or else the assignee's job that the talk is about. The model
     * reads no digits and weighs many jobs poorly, so its choice comes last.
     */
    Optional<KnownTicket> ticketOf(Label label) {
        List<KnownTicket> tickets = ticketsFor(label);
        Optional<KnownTicket> chosen = tickets.stream()
                .filter(ticket -> ticket.number().equals(label.target()))
                .findFirst();
        List<KnownTicket> named = names().in(label.words(), tickets);
        if (label.verb() == Verb.WORK && names().otherJob().isPresent()) {
            return Optional.empty();
        }
        if (named.size() == 1) {
            return isIncidental(label) ? chosen : Optional.of(named.get(0));
        }
        return label.verb() == Verb.WORK
                ? inTalk(named.isEmpty() ? answerable(label, tickets) : named).or(() -> chosen)
                : chosen;
    }

    /** 下雨了，去不了 shares a word with a leaking roof, and does not point at it. */
    private static boolean isIncidental(Label label) {
        return !label.kind().equals(TIME)
                && label.words().chars().noneMatch(Character::isDigit)
                && Stream.of("那家", "那单", "那户", "那个", "号楼").noneMatch(label.words()::contains);
    }

    /** A yes needs a proposal, and is for the one whose time it repeats. A no needs a time. */
    private List<KnownTicket> answerable(Label label, List<KnownTicket> tickets) {
        if (!label.kind().equals(YES)) {
            return tickets.stream()
                    .filter(ticket -> !label.kind().equals(NO) || ticket.visit().hasTime())
                    .toList();
        }
        List<KnownTicket> waiting =
                tickets.stream().filter(ticket -> ticket.visit().awaitsSender()).toList();
        List<KnownTicket> repeated = waiting.stream()
                .filter(ticket -> timeIn(message.words(label.words()), ticket)
                        .filter(time -> time.start().equals(ticket.visit().start()))
                        .isPresent())
                .toList();
        return repeated.isEmpty() ? waiting : repeated;
    }

    private List<KnownTicket> ticketsFor(Label label) {
        return situation.tickets().stream()
                .filter(ticket -> label.verb() == Verb.WORK ? ticket.isOpenJob() : !ticket.isAssigned())
                .toList();
    }

    private JobNames names() {
        return new JobNames(situation, message);
    }

    /** Returns the ticket of the last message, unless that is long ago or came together with another. */
    private static Optional<KnownTicket> inTalk(List<KnownTicket> tickets) {
        List<KnownTicket> latest = tickets.stream()
                .filter(ticket -> ticket.isInTalk())
                .sorted(Comparator.comparing(KnownTicket::told))
                .toList();
        return latest.stream()
                .findFirst()
                .filter(first -> latest.size() == 1 || !latest.get(1).isToldWithin(first.told()));
    }
}
