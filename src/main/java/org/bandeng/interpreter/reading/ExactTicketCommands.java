package org.bandeng.interpreter.reading;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.Matcher;
import org.bandeng.chinese.TextPattern;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.RatingParser;
import org.bandeng.dialog.slot.PlaceWords;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.jspecify.annotations.Nullable;

/** Reads the exact commands about tickets: 撤回 and 恢复, a score, a ticket's number and a position in a list. */
public record ExactTicketCommands(Situation situation, Message message) {

    private static final TextPattern NUMBER = TextPattern.compile("(?:查一下|查询|查)?(?:编号|工单号|工单|单号)?([0-9]{2,9})号?");

    /** One message withdraws its tickets within this time. Nobody types two messages so fast. */
    private static final Duration ONE_TURN = Duration.ofSeconds(2);

    /** Of several tickets, the latest is meant if its last message is this much newer. */
    private static final Duration CLEARLY_LATER = Duration.ofHours(12);

    /** A ticket that the sender has heard of so recently is meant, whatever others are open. */
    private static final Duration A_MOMENT = Duration.ofMinutes(15);

    private static final Duration PICTURE_WINDOW = Duration.ofDays(2);

    /** Reads 撤回 and 恢复, and the phrases that cancel a dialog when none is open. */
    Optional<Interpretation> withdrawal() {
        Matcher number = NUMBER.matcher(AnswerPatterns.normalize(message.text()));
        String named = number.find() ? number.group(1) : "";
        String command = AnswerPatterns.hasQuestionMark(message.text()) ? "" : number.replaceFirst("");
        List<KnownTicket> own = situation.tickets().stream()
                .filter(ticket ->
                        ticket.isOwn() && (named.isEmpty() || ticket.number().equals(named)))
                .toList();
        if (!own.isEmpty() && situation.texts().isListed("restore", command)) {
            return Optional.of(restoreLast(own));
        }
        List<Command> open = own.stream()
                .filter(KnownTicket::isOpen)
                .<Command>map(ticket -> new FollowUpCommand.Withdraw(ticket, message.words()))
                .toList();
        if (open.isEmpty()) {
            return unfollowing(named, command).or(() -> tooLate(own, command).filter(status -> !named.isEmpty()));
        }
        // Without a number, the command may mean the report that is being taken.
        if (named.isEmpty() && hasDialog()) {
            return Optional.empty();
        }
        boolean exact = situation.texts().isListed("withdraw", command);
        boolean cancels = situation
                        .scripts()
                        .startedBy(message.text())
                        .equals(situation.scripts().forEvent("cancel"))
                || situation.scripts().standardReplies().isCommand("cancel", message.text());
        return exact || cancels
                ? Optional.of(
                        new Interpretation(open, exact && open.size() == 1 ? 1 : Interpretation.AMBIGUOUS, List.of()))
                : Optional.empty();
    }

    /** A follower takes back only their own report. That cannot be restored, so it must be clear which one is meant. */
    private Optional<Interpretation> unfollowing(String named, String command) {
        return Optional.of(situation.reported().stream()
                        .filter(ticket -> ticket.isOpen() && !ticket.urgent())
                        .filter(ticket ->
                                named.isEmpty() ? !hasDialog() : ticket.number().equals(named))
                        .toList())
                .filter(followed -> followed.size() == 1 && situation.texts().isListed("withdraw", command))
                .map(followed -> Interpretation.exact(new FollowUpCommand.Withdraw(followed.get(0), message.words())));
    }

    /** The model is offered nothing for a ticket that has long ended, and would guess at the digits. */
    private Optional<Interpretation> tooLate(List<KnownTicket> named, String command) {
        return named.stream()
                .filter(ticket -> ticket.isFinished() && situation.texts().isListed("withdraw", command))
                .findFirst()
                .map(ticket -> Interpretation.exact(new FollowUpCommand.ShowStatus(ticket, message.words())));
    }

    private boolean hasDialog() {
        return situation.dialog().top() != null || !situation.dialog().paused().isEmpty();
    }

    private Interpretation restoreLast(List<KnownTicket> own) {
        List<KnownTicket> withdrawn = own.stream()
                .filter(ticket -> ticket.status() == KnownTicket.Status.WITHDRAWN)
                .sorted(Comparator.comparing(KnownTicket::changed))
                .toList();
        List<Command> last = withdrawn.stream()
                .filter(ticket -> ticket.changed()
                                .minus(ONE_TURN)
                                .compareTo(withdrawn.get(0).changed())
                        < 0)
                .<Command>map(ticket -> new FollowUpCommand.Restore(ticket, message.words()))
                .toList();
        return last.isEmpty()
                ? Interpretation.exact(new GeneralCommand.Inform("restore-nothing"))
                : new Interpretation(last, 1, List.of());
    }

    /** Reads a bare score, a corrected one, 没修好, a position in the list just shown, or a ticket's number. */
    Optional<List<Interpretation>> ratingOrNumber() {
        OpenQuestion.OfDialog asked = situation.dialogQuestion().orElse(null);
        boolean answers = asked != null && asked.isFilledBy(message.words());
        if (asked != null && answers && asked.slot().listed()) {
            return Optional.empty();
        }
        int position = asked == null ? AnswerPatterns.ordinal(message.text()) : 0;
        Optional<KnownTicket> listed = situation.reported().stream()
                .filter(ticket -> position > 0 && ticket.listed() == position)
                .findFirst();
        return rating(asked, answers || listed.isPresent())
                .or(() -> notFixed(asked))
                .or(() -> correctedRating(asked)
                        .or(() -> listed.map(ticket -> new FollowUpCommand.ShowStatus(ticket, message.words())))
                        .or(() -> answers ? Optional.empty() : byNumber(asked != null))
                        .map(command -> List.of(Interpretation.exact(command))));
    }

    /** @param ambiguous whether the number may also answer something else */
    private Optional<List<Interpretation>> rating(OpenQuestion.@Nullable OfDialog asked, boolean ambiguous) {
        OptionalInt score = RatingParser.parse(message.text());
        if (score.isEmpty()
                || mayAnswerSomethingElse()
                || !RatingParser.remark(message.text()).isEmpty()) {
            return Optional.empty();
        }
        Function<KnownTicket, Duration> age = ticket -> Objects.requireNonNull(ticket.surveyed());
        List<KnownTicket> surveyed = situation.surveyed().stream()
                .filter(ticket -> asked == null
                        || age.apply(ticket).compareTo(asked.age()) < 0
                        || (!ambiguous && situation.isAskedToReopen()))
                .sorted(Comparator.comparing(age))
                .toList();
        boolean clear = !ambiguous && isFirstClearlyLater(surveyed, age);
        return Optional.of(oneOrAll(
                        surveyed,
                        clear,
                        ticket -> new FollowUpCommand.Rate(ticket, score.getAsInt(), true, "", message.words())))
                .filter(readings -> !readings.isEmpty());
    }

    /** 没修好 in answer to a survey reopens the ticket. It is no score, so none is recorded. */
    private Optional<List<Interpretation>> notFixed(OpenQuestion.@Nullable OfDialog asked) {
        if ((asked != null && !situation.isAskedBy("survey"))
                || !situation.texts().isListed("not-fixed", message.text())) {
            return Optional.empty();
        }
        List<KnownTicket> surveyed = situation.reported().stream().min(Comparator.comparing(KnownTicket::told)).stream()
                .flatMap(latest -> situation.reported().stream().filter(latest::cameWith))
                .filter(KnownTicket::awaitsVerdict)
                .toList();
        return Optional.of(oneOrAll(
                        surveyed,
                        surveyed.size() == 1,
                        ticket -> new FollowUpCommand.NotFixed(ticket, true, message.words())))
                .filter(readings -> !readings.isEmpty());
    }

    /** A bare digit may answer a confirmation, or what staff have asked since the survey. */
    private boolean mayAnswerSomethingElse() {
        boolean surveyIsLatest = situation.reported().stream()
                .map(KnownTicket::surveyed)
                .anyMatch(age -> age != null && age.compareTo(CLEARLY_LATER) < 0);
        return message.text().strip().length() == 1
                && (situation.confirmation().isPresent() || (situation.sender().withStaff() && !surveyIsLatest));
    }

    private Optional<Command> correctedRating(OpenQuestion.@Nullable OfDialog asked) {
        boolean justRated = situation.isAskedBy("survey");
        return RatingParser.correction(message.text(), justRated)
                .filter(score -> asked == null || justRated)
                .flatMap(score -> situation.reported().stream()
                        .filter(KnownTicket::rated)
                        .findFirst()
                        .map(ticket -> new FollowUpCommand.Rate(
                                ticket, RatingParser.parse(score).orElseThrow(), true, "", message.words())));
    }

    private Optional<Command> byNumber(boolean inDialog) {
        Matcher number = NUMBER.matcher(AnswerPatterns.normalize(message.text()));
        boolean bare = number.matches() && !situation.sender().withStaff();
        if (!(bare || (number.find(0) && asksForStatus(number)))
                || message.place().named()) {
            return Optional.empty();
        }
        return situation
                .ticket(number.group(1))
                .<Command>map(ticket -> new FollowUpCommand.ShowStatus(ticket, message.words()))
                .or(() -> inDialog || situation.emergency() != null || isRoomOfReport() || mayCallForHelp(number)
                        ? Optional.empty()
                        : Optional.of(new GeneralCommand.LookUpTicket(number.group(1))));
    }

    /** Returns whether the words around the number ask for the status, as in 查进度 1010. */
    private boolean asksForStatus(Matcher number) {
        String text = AnswerPatterns.normalize(message.text());
        String rest = text.substring(0, number.start()) + text.substring(number.end());
        return situation.ticket(number.group(1)).isPresent()
                && situation
                        .scripts()
                        .startedBy(rest)
                        .filter(script ->
                                situation.scripts().forEvent("progress").equals(Optional.of(script)))
                        .isPresent();
    }

    /** A bare 119 is left to the rules about danger. */
    private boolean mayCallForHelp(Matcher number) {
        return !message.alarm().isEmpty() && number.group().equals(number.group(1));
    }

    /** 601 after a report is its flat. */
    private boolean isRoomOfReport() {
        return PlaceWords.isRoom(message.text())
                && situation.ordinaryTickets().stream().anyMatch(ticket -> ticket.isInTalk() && !ticket.isInFlat());
    }

    /** Returns the readings of a picture outside a dialog: one for each open ticket that it may belong to. */
    public static List<Interpretation> picture(Situation situation) {
        List<KnownTicket> open = situation.reported().stream()
                .filter(ticket -> ticket.isOpen() && ticket.isToldWithin(PICTURE_WINDOW))
                .toList();
        boolean justNow = open.size() > 1
                && open.get(0).isToldWithin(A_MOMENT)
                && open.get(1).told().minus(open.get(0).told()).compareTo(KnownTicket.ONE_TURN) > 0;
        return oneOrAll(
                open,
                justNow || isFirstClearlyLater(open, KnownTicket::told),
                ticket -> new FollowUpCommand.Comment(ticket, "picture", Input.Words.of("")));
    }

    private static boolean isFirstClearlyLater(List<KnownTicket> tickets, Function<KnownTicket, Duration> age) {
        return tickets.size() < 2
                || age.apply(tickets.get(1)).minus(age.apply(tickets.get(0))).compareTo(CLEARLY_LATER) > 0;
    }

    private static List<Interpretation> oneOrAll(
            List<KnownTicket> tickets, boolean first, Function<KnownTicket, Command> command) {
        return tickets.stream()
                .limit(first ? 1 : tickets.size())
                .map(ticket -> new Interpretation(
                        List.of(command.apply(ticket)), first ? 1 : Interpretation.AMBIGUOUS, List.of()))
                .toList();
    }
}
