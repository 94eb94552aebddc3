package org.bandeng.interpreter.learned;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.Verb;

/** Lists the commands that a situation allows, one for each target. */
record Offers(Situation situation) {

    /** An ended ticket is no longer talked about after this time. */
    private static final Duration ENDED_WINDOW = Duration.ofDays(30);

    private static final List<String> NO_TARGET = List.of("");

    /** These have no meaning beside another command, so they stand only for a whole message. */
    private static final Set<Verb> WHOLE_ONLY =
            EnumSet.of(Verb.UNCLEAR, Verb.REPEAT_QUESTION, Verb.SAME_PROBLEM, Verb.FEATURE);

    /** The commands of features that mean nothing from a resident. */
    private static final Set<String> OF_STAFF = Set.of("away", "back");

    /** What an assignee may still say about a job that they have resolved. */
    private static final Set<String> AFTER_WORK =
            Set.of(JobSteps.UNDO, JobSteps.RESOLVE, JobSteps.CARD, JobSteps.TELL_RESIDENT, JobSteps.ASIDE);

    /** While staff have the conversation, the bot leaves everything else to them. */
    private static final Set<Verb> BESIDE_STAFF = EnumSet.of(
            Verb.START,
            Verb.ANSWER,
            Verb.WITHDRAW,
            Verb.RESTORE,
            Verb.RATE,
            Verb.NOT_FIXED,
            Verb.SET_HOME,
            Verb.SET_CONTACT,
            Verb.RETURN_TO_BOT,
            Verb.MESSAGE_TO_STAFF,
            Verb.UPDATE_EMERGENCY,
            Verb.NO_DANGER,
            Verb.ALL_CLEAR,
            Verb.WORK,
            Verb.FEATURE);

    /**
     * Returns the targets that a kind of command can have for a part of the message: ticket numbers, positions of questions, or
     * an empty string for none.
     */
    List<String> targets(Verb verb, String kind, boolean whole) {
        boolean smallTalk = verb == Verb.START && (kind.equals("thanks") || kind.equals("chat"));
        boolean leftToStaff =
                situation.sender().withStaff() && situation.dialogQuestion().isEmpty();
        if ((!whole && (smallTalk || WHOLE_ONLY.contains(verb)))
                || (leftToStaff && (smallTalk || !BESIDE_STAFF.contains(verb)))) {
            return List.of();
        }

        Situation.Emergency emergency = situation.emergency();
        if (kind.equals("visit-yes") || kind.equals("visit-no")) {
            return tickets(ticket -> ticket.isAssigned() == (verb == Verb.WORK)
                    && (kind.equals("visit-yes")
                            ? ticket.visit().awaitsSender()
                            : ticket.visit().hasTime()));
        }
        return switch (verb) {
            case START -> start(kind);
            case ANSWER -> questions(kind);
            case CORRECT, SKIP, CANCEL, REPEAT_QUESTION ->
                when(situation.dialogQuestion().isPresent());
            case ADD_DETAIL -> when(situation.isTakingReport());
            case UPDATE_EMERGENCY -> when(emergency != null);
            case NO_DANGER, ALL_CLEAR ->
                when(situation.isInDanger()
                        || (verb == Verb.NO_DANGER
                                && situation
                                        .confirmation(Confirmation.Kind.DANGER)
                                        .isPresent()));
            case ASK -> when(isAskable(kind));
            case RETURN_TO_BOT, MESSAGE_TO_STAFF -> when(situation.sender().withStaff());
            case RAISE_ALARM -> List.of();
            case SET_HOME, SET_CONTACT, REQUEST_PERSON, UNCLEAR -> NO_TARGET;
            case FEATURE -> when(situation.sender().staff() || !OF_STAFF.contains(kind));
            case WORK -> jobs(kind);
            case SHOW_STATUS, COMPLAIN ->
                Stream.concat(aboutTicket(verb, kind).stream(), NO_TARGET.stream())
                        .toList();
            default -> aboutTicket(verb, kind);
        };
    }

    private List<String> jobs(String kind) {
        if (kind.equals(JobSteps.LIST)) {
            return when(situation.sender().staff());
        }
        if (kind.endsWith(JobSteps.ALL)) {
            return when(tickets(KnownTicket::isOpenJob).size() > 1);
        }
        return tickets(AFTER_WORK.contains(kind) ? KnownTicket::isAssigned : KnownTicket::isOpenJob);
    }

    private boolean isAskable(String kind) {
        return kind.equals("instead")
                ? situation.isTakingReport()
                : !kind.equals("more") || !situation.asked().isEmpty();
    }

    private List<String> start(String kind) {
        return kind.equals("also") || kind.equals("nearby")
                ? reported(ticket -> ticket.isOpen()
                        && ticket.isToldWithin(KnownTicket.REPLY_WINDOW)
                        && !ticket.place().isEmpty())
                : NO_TARGET;
    }

    private List<String> questions(String kind) {
        return IntStream.range(0, situation.questions().size())
                .filter(index -> {
                    OpenQuestion question = situation.questions().get(index);
                    return kind.isEmpty()
                            ? !(question instanceof OpenQuestion.OfFeature asked
                                    && asked.question().takesText())
                            : question.type().equals("place")
                                    && !situation.reported().isEmpty();
                })
                .mapToObj(String::valueOf)
                .toList();
    }

    private List<String> aboutTicket(Verb verb, String kind) {
        if (situation.tickets().isEmpty()) {
            return List.of();
        }
        Predicate<KnownTicket> recentlyWithdrawn = ticket -> ticket.isOwn()
                && ticket.status() == KnownTicket.Status.WITHDRAWN
                && ticket.isToldWithin(verb == Verb.RESTORE ? ENDED_WINDOW : KnownTicket.REPLY_WINDOW);
        Predicate<KnownTicket> ordinary = ticket -> !isOpenEmergency(ticket);
        Predicate<KnownTicket> open = ordinary.and(KnownTicket::isOpen);
        Predicate<KnownTicket> current =
                open.or(ticket -> ticket.isFinished() && ticket.isToldWithin(KnownTicket.REPLY_WINDOW));
        Predicate<KnownTicket> known = open.or(ticket -> ticket.isFinished() && ticket.isToldWithin(ENDED_WINDOW));
        return switch (verb) {
            case COMMENT, ASK_ABOUT -> reported(current);
            case SHOW_STATUS, COMPLAIN -> reported(known);
            case URGE, RAISE_PRIORITY -> reported(open);
            case RELOCATE -> reported(ticket -> ticket.isOpen() && ticket.isOwn());
            case RECATEGORIZE -> reported(open.and(KnownTicket::isOwn));
            case FIXED -> reported(open.or(ticket -> ticket.surveyed() != null));
            case NOT_FIXED ->
                reported(
                        situation.sender().withStaff()
                                ? known.and(ticket -> ticket.isFinished() || ticket.rated())
                                : known);
            case WITHDRAW ->
                kind.isEmpty()
                        ? reported(open.and(KnownTicket::isOwn).or(recentlyWithdrawn))
                        : when(situation.ownOpenTickets().size() > 1);
            case RESTORE -> reported(recentlyWithdrawn);
            case RATE -> reported(ticket -> ticket.surveyed() != null || ticket.rated());
            case SAME_PROBLEM -> situation.isTakingReport() ? reported(open) : latestOfSeveral(open);
            case OTHER_PROBLEM -> reported(open.and(ticket -> !ticket.isOwn()));
            default -> List.of();
        };
    }

    /** Outside a report, "the same problem" says that two tickets are one. */
    private List<String> latestOfSeveral(Predicate<KnownTicket> open) {
        List<String> recent =
                reported(open.and(ticket -> ticket.isOwn() && ticket.isToldWithin(KnownTicket.REPLY_WINDOW)));
        return recent.size() > 1 ? recent.subList(0, 1) : List.of();
    }

    /** Words about an open emergency are updates of it. */
    private boolean isOpenEmergency(KnownTicket ticket) {
        Situation.Emergency emergency = situation.emergency();
        return emergency != null
                && !emergency.calledOff()
                && emergency.ticket().number().equals(ticket.number());
    }

    private List<String> reported(Predicate<KnownTicket> fits) {
        return tickets(fits.and(ticket -> !ticket.isAssigned()));
    }

    private List<String> tickets(Predicate<KnownTicket> fits) {
        List<String> numbers = new ArrayList<>();
        for (KnownTicket ticket : situation.tickets()) {
            if (fits.test(ticket)) {
                numbers.add(ticket.number());
            }
        }
        return numbers;
    }

    private static List<String> when(boolean offered) {
        return offered ? NO_TARGET : List.of();
    }
}
