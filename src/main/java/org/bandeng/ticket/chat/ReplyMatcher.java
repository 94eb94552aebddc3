package org.bandeng.ticket.chat;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.SharedCharacters;
import org.bandeng.conversation.ReplyIntent;
import org.bandeng.ticket.TicketStatus;
import org.jspecify.annotations.Nullable;

/**
 * Determines which of a resident's tickets a reply refers to, even days later. If several match equally, the resident is asked.
 * If none matches, the message is handled normally.
 */
public final class ReplyMatcher {

    /** How long a resident's message is assumed to reply to the last notification. */
    static final Duration REPLY_WINDOW = Duration.ofHours(48);

    /** A bare number does not answer a survey older than this. */
    private static final Duration SURVEY_LIFE = Duration.ofDays(14);

    /** How long replies may still refer to an ended ticket. */
    private static final Duration ENDED_TICKET_WINDOW = Duration.ofDays(30);

    /** A ticket wins if its last message is this much newer than that of every other ticket. */
    private static final Duration CLEARLY_LATER = Duration.ofHours(12);

    /** The maximum length in characters of a short reply such as 又不亮了. New reports are longer. */
    private static final int SHORT_REPLY_LENGTH = 7;

    private static final Duration A_MOMENT = Duration.ofMinutes(15);

    /** Messages sent within this time count as one turn. */
    private static final Duration ONE_TURN = Duration.ofSeconds(5);

    /** The maximum number of choices that fit in one message. */
    private static final int MAX_CHOICES = 6;

    private static final Pattern NUMBER = Pattern.compile("(?<![0-9])([0-9]{4,9})(?![0-9])");
    private static final Pattern ORDINAL = Pattern.compile("第?([一二三四五六七八九1-9])(?:个|项|条|件|单).*");
    private static final Pattern PLACE = Pattern.compile("([0-9]{1,3}|[一二三四五六七八九十]{1,3})\\s*(?:号楼|栋|幢)");
    private static final Pattern THAT_ONE = Pattern.compile("((?!单元|号楼)\\p{IsHan}{2})的?那[个件]");
    private static final String NUMERALS = "一二三四五六七八九";

    /** Matches selections that one keyword cannot resolve: 除了电梯其他的取消, 两个都取消, 最早那个. */
    private static final Pattern SEVERAL = Pattern.compile("除了|都|全部|[两三]个|[两三]件|其他|别的|最早|第[一二三]|别取消");

    private ReplyMatcher() {}

    /**
     * The conversation state when a reply arrives.
     *
     * @param tickets the resident's tickets, latest first
     * @param asked when the open dialog asked its question; null if no dialog is open
     * @param answersDialog whether the message clearly answers that question
     * @param shown the ticket numbers last listed, in order; empty if anything was said since
     * @param newReport whether the message is clearly a new report
     */
    public record Situation(
            List<RecentTicket> tickets,
            @Nullable Instant asked,
            boolean answersDialog,
            List<String> shown,
            boolean newReport,
            Instant now) {
        public Situation {
            tickets = List.copyOf(tickets);
            shown = List.copyOf(shown);
        }

        /** Returns a copy restricted to the given tickets. */
        Situation withTickets(List<RecentTicket> some) {
            return new Situation(some, asked, answersDialog, shown, newReport, now);
        }
    }

    /** The result of matching a reply. */
    public sealed interface Decision {

        ReplyIntent kind();

        List<RecentTicket> tickets();

        /** Returns whether the reply would withdraw an open ticket or call it solved. */
        default boolean wouldEndATicket() {
            return tickets().stream()
                    .anyMatch(ticket -> ticket.isOpen()
                            && (kind() == ReplyIntent.DONE || kind() == ReplyIntent.CANCEL && ticket.own()));
        }

        /** The reply refers to this ticket. */
        record Matched(ReplyIntent kind, RecentTicket ticket) implements Decision {
            @Override
            public List<RecentTicket> tickets() {
                return List.of(ticket);
            }
        }

        /** The reply refers to one of these tickets. The resident is asked which. */
        record Ambiguous(ReplyIntent kind, List<RecentTicket> tickets) implements Decision {}

        /** The reply matches no ticket. It goes to the open dialog or is handled as a new message. */
        record Pass() implements Decision {
            @Override
            public ReplyIntent kind() {
                return ReplyIntent.WORDS;
            }

            @Override
            public List<RecentTicket> tickets() {
                return List.of();
            }
        }
    }

    private static final Decision PASS = new Decision.Pass();

    /** Matches a text reply with the given intent. */
    public static Decision decide(String words, ReplyIntent kind, Situation situation) {
        Optional<RecentTicket> numbered = byNumber(words, situation);
        if (numbered.isPresent() && !isJustNumber(words)) {
            return new Decision.Matched(kind, numbered.get());
        }
        if (numbered.isPresent() && !situation.answersDialog()) {
            return new Decision.Matched(ReplyIntent.CHOICE, numbered.get());
        }
        if (situation.answersDialog()) {
            return answeredInDialog(kind, situation);
        }
        if (situation.asked() != null && !isAboutTicket(kind)) {
            List<RecentTicket> since = surveyedSince(kind, situation);
            return since.isEmpty()
                    ? PASS
                    : latestOrAsk(kind, since, ticket -> Objects.requireNonNull(ticket.surveyAt()));
        }
        return switch (kind) {
            case MARK ->
                surveyed(situation).isEmpty() && ReplyIntent.isUndone(words)
                        ? matchOpenOrRecent(ReplyIntent.UNDONE, words, situation)
                        : matchRating(words, situation);
            case CHOICE -> choice(words, situation);
            case DONE -> matchAmong(kind, words, situation, ticket -> ticket.isOpen() || ticket.surveyAt() != null);
            case UNDONE ->
                situation.newReport() && words.length() > SHORT_REPLY_LENGTH
                        ? matchBySubject(kind, words, situation)
                        : matchOpenOrRecent(kind, words, situation);
            case URGE -> urge(words, situation);
            case CANCEL -> matchWithdrawal(words, situation);
            case CORRECT -> matchCancelOrCorrection(kind, words, situation);
            case THANKS -> PASS;
            default -> situation.newReport() ? PASS : matchComment(words, situation);
        };
    }

    /** Matches a picture sent without text. */
    public static Decision decidePicture(Situation situation) {
        return situation.asked() == null
                ? matchWithin(ReplyIntent.PICTURE, situation, REPLY_WINDOW, RecentTicket::isOpen)
                : PASS;
    }

    private static boolean isAboutTicket(ReplyIntent kind) {
        return kind == ReplyIntent.UNDONE || kind == ReplyIntent.URGE || kind == ReplyIntent.DONE;
    }

    /** A number may answer the dialog's question or a survey that came after it. */
    private static Decision answeredInDialog(ReplyIntent kind, Situation situation) {
        List<RecentTicket> since = surveyedSince(kind, situation);
        return since.isEmpty() ? PASS : new Decision.Ambiguous(ReplyIntent.MARK, since);
    }

    /** Returns the tickets whose survey was sent after the dialog's question. Returns none unless the reply is a rating. */
    private static List<RecentTicket> surveyedSince(ReplyIntent kind, Situation situation) {
        Instant asked = Objects.requireNonNullElse(situation.asked(), Instant.MIN);
        List<RecentTicket> surveyed = kind == ReplyIntent.MARK ? surveyed(situation) : List.of();
        return surveyed.stream()
                .filter(ticket -> Objects.requireNonNull(ticket.surveyAt()).isAfter(asked))
                .toList();
    }

    private static Decision matchRating(String words, Situation situation) {
        List<RecentTicket> surveyed = surveyed(situation);
        boolean digit = words.strip().matches("[1-9１-９]");
        if (digit && !situation.shown().isEmpty()) {
            Optional<RecentTicket> shown = shown(words, situation);
            boolean both = surveyed.stream().anyMatch(ticket -> ticket.surveyAt() != null);
            if (shown.isPresent()) {
                return both ? which(ReplyIntent.MARK, surveyed) : new Decision.Matched(ReplyIntent.CHOICE, shown.get());
            }
        }
        return latestOrAsk(ReplyIntent.MARK, surveyed, ticket -> Objects.requireNonNull(ticket.surveyAt()));
    }

    private static List<RecentTicket> surveyed(Situation situation) {
        return situation.tickets().stream()
                .filter(ticket -> ticket.surveyAt() != null
                        && ticket.surveyAt().isAfter(situation.now().minus(SURVEY_LIFE)))
                .toList();
    }

    private static Decision choice(String words, Situation situation) {
        return shown(words, situation)
                .<Decision>map(ticket -> new Decision.Matched(ReplyIntent.CHOICE, ticket))
                .orElse(PASS);
    }

    private static Optional<RecentTicket> shown(String words, Situation situation) {
        Matcher ordinal = ORDINAL.matcher(words.strip());
        String digit = ordinal.matches() ? ordinal.group(1) : words.strip();
        int index = NUMERALS.indexOf(digit) >= 0
                ? NUMERALS.indexOf(digit)
                : digit.isEmpty() ? -1 : Character.getNumericValue(digit.charAt(0)) - 1;
        return index < 0 || index >= situation.shown().size()
                ? Optional.empty()
                : situation.tickets().stream()
                        .filter(ticket -> ticket.number()
                                .toString()
                                .equals(situation.shown().get(index)))
                        .findFirst();
    }

    /** Matches a progress inquiry against the open tickets. If it is ambiguous, a list is better than a guess. */
    private static Decision urge(String words, Situation situation) {
        return matchAmong(ReplyIntent.URGE, words, situation, RecentTicket::isOpen);
    }

    /** Matches a "not fixed" reply against open and recently ended tickets. */
    private static Decision matchOpenOrRecent(ReplyIntent kind, String words, Situation situation) {
        Instant since = situation.now().minus(ENDED_TICKET_WINDOW);
        return matchAmong(kind, words, situation, ticket -> canRelapse(ticket, since));
    }

    /** Matches a reply that names its subject, such as 灯又不亮了. Without an earlier ticket on that subject, it is a new report. */
    private static Decision matchBySubject(ReplyIntent kind, String words, Situation situation) {
        Instant since = situation.now().minus(ENDED_TICKET_WINDOW);
        List<RecentTicket> same = situation.tickets().stream()
                .filter(ticket -> canRelapse(ticket, since))
                .filter(ticket -> mentions(words, ticket))
                .toList();
        return same.isEmpty() ? PASS : latestOrAsk(kind, same, RecentTicket::toldAt);
    }

    /** A withdrawn ticket cannot be reopened, so its problem needs a new report. */
    private static boolean canRelapse(RecentTicket ticket, Instant since) {
        return ticket.isOpen()
                || ticket.status() != TicketStatus.WITHDRAWN && ticket.toldAt().isAfter(since);
    }

    private static Decision matchComment(String words, Situation situation) {
        List<RecentTicket> active = situation.tickets().stream()
                .filter(ticket -> ticket.isOpen() || ticket.surveyAt() != null)
                .filter(ticket -> ticket.toldAt().isAfter(situation.now().minus(REPLY_WINDOW)))
                .toList();
        List<RecentTicket> candidates = words.contains("那个") ? mentionedOrAll(words, active) : active;
        // Words on the wrong ticket are read by the wrong people.
        return askIfAnotherFits(words, latest(ReplyIntent.WORDS, candidates, situation), candidates);
    }

    private static Decision matchWithin(
            ReplyIntent kind, Situation situation, Duration age, Predicate<RecentTicket> fits) {
        Instant since = situation.now().minus(age);
        return latest(
                kind,
                situation.tickets().stream()
                        .filter(fits)
                        .filter(ticket -> ticket.toldAt().isAfter(since))
                        .toList(),
                situation);
    }

    /** Prefers the ticket that the resident was told about a moment ago. */
    private static Decision latest(ReplyIntent kind, List<RecentTicket> candidates, Situation situation) {
        List<RecentTicket> latest = candidates.stream()
                .filter(ticket -> ticket.toldAt().isAfter(situation.now().minus(A_MOMENT)))
                .sorted(Comparator.comparing(RecentTicket::toldAt).reversed())
                .toList();
        // Tickets opened in one turn need no choice, because the same people read comments on them.
        boolean clear = latest.size() == 1
                || latest.size() > 1 && kind == ReplyIntent.WORDS && isOneTurn(latest)
                || latest.size() > 1
                        && latest.get(0).toldAt().isAfter(latest.get(1).toldAt().plus(ONE_TURN));
        return clear ? new Decision.Matched(kind, latest.get(0)) : latestOrAsk(kind, candidates, RecentTicket::toldAt);
    }

    /** Picks the ticket that the text mentions, else the one last notified about. Asks if that is ambiguous. */
    private static Decision matchAmong(
            ReplyIntent kind, String words, Situation situation, Predicate<RecentTicket> fits) {
        List<RecentTicket> candidates =
                situation.tickets().stream().filter(fits).toList();
        return latest(kind, mentionedOrAll(words, candidates), situation);
    }

    /** Returns the candidates that the text mentions, or all if it mentions none. */
    private static List<RecentTicket> mentionedOrAll(String words, List<RecentTicket> candidates) {
        List<RecentTicket> named =
                candidates.stream().filter(ticket -> mentions(words, ticket)).toList();
        return named.isEmpty() ? candidates : named;
    }

    /** Asks before it withdraws anything if the text speaks of two jobs, or still wants one: 灯要修 下水不用了. */
    private static Decision matchWithdrawal(String words, Situation situation) {
        List<RecentTicket> own =
                situation.tickets().stream().filter(RecentTicket::own).toList();
        List<RecentTicket> open = own.stream().filter(RecentTicket::isOpen).toList();
        List<RecentTicket> named = own.stream()
                .filter(ticket -> ticket.isOpen()
                        || ticket.toldAt().isAfter(situation.now().minus(REPLY_WINDOW)))
                .filter(ticket -> ticket.about().stream().anyMatch(words::contains))
                .toList();
        boolean twoJobs = named.stream().map(RecentTicket::title).distinct().count() > 1;
        boolean keeps = WithdrawalParser.keepsAJob(words);
        if (twoJobs || keeps) {
            List<RecentTicket> namedOpen =
                    named.stream().filter(RecentTicket::isOpen).toList();
            Optional<RecentTicket> ended =
                    named.stream().filter(ticket -> !ticket.isOpen()).findFirst();
            List<RecentTicket> choices = keeps || namedOpen.isEmpty() ? open : namedOpen;
            if (keeps && ended.isPresent() && open.size() <= 1) {
                return new Decision.Matched(ReplyIntent.CANCEL, ended.get());
            }
            if (!choices.isEmpty()) {
                return which(ReplyIntent.CANCEL, choices);
            }
        }
        return !named.isEmpty() && named.stream().allMatch(ticket -> ticket.status() == TicketStatus.WITHDRAWN)
                ? new Decision.Matched(ReplyIntent.CANCEL, named.get(0))
                : matchCancelOrCorrection(ReplyIntent.CANCEL, words, situation);
    }

    /**
     * Matches a withdrawal or correction. To avoid changing the wrong ticket, asks if the text suggests one other than the
     * latest.
     */
    private static Decision matchCancelOrCorrection(ReplyIntent kind, String words, Situation situation) {
        List<RecentTicket> own = mentionedOrAll(
                words,
                situation.tickets().stream()
                        .filter(ticket -> ticket.isOpen() && ticket.own())
                        .toList());
        boolean namesAnother = ReplyIntent.withdrawnName(words)
                .filter(name -> own.stream()
                        .noneMatch(ticket ->
                                mentions(words, ticket) || ticket.words().contains(name)))
                .isPresent();
        if (!own.isEmpty() && namesAnother
                || own.size() > 1 && SEVERAL.matcher(words).find()) {
            return which(kind, own);
        }
        return askIfAnotherFits(
                words, matchWithin(kind, situation.withTickets(own), REPLY_WINDOW, ticket -> true), own);
    }

    /** Asks if the text shares its telling characters with another ticket than the chosen one. */
    private static Decision askIfAnotherFits(String words, Decision decision, List<RecentTicket> tickets) {
        OptionalInt pointed = SharedCharacters.uniqueMatch(
                words, tickets.stream().map(RecentTicket::words).toList());
        return decision instanceof Decision.Matched to
                        && pointed.isPresent()
                        && !tickets.get(pointed.getAsInt()).equals(to.ticket())
                ? which(to.kind(), List.of(to.ticket(), tickets.get(pointed.getAsInt())))
                : decision;
    }

    private static boolean isOneTurn(List<RecentTicket> latest) {
        return latest.get(0)
                .toldAt()
                .isBefore(latest.get(latest.size() - 1).toldAt().plus(ONE_TURN));
    }

    private static Decision latestOrAsk(
            ReplyIntent kind, List<RecentTicket> candidates, Function<RecentTicket, Instant> when) {
        if (candidates.isEmpty()) {
            return PASS;
        }
        List<RecentTicket> latest = candidates.stream()
                .sorted(Comparator.comparing(when).reversed())
                .toList();
        boolean clear = latest.size() == 1
                || when.apply(latest.get(0)).isAfter(when.apply(latest.get(1)).plus(CLEARLY_LATER));
        return clear ? new Decision.Matched(kind, latest.get(0)) : which(kind, latest);
    }

    private static Decision which(ReplyIntent kind, List<RecentTicket> tickets) {
        return new Decision.Ambiguous(kind, tickets.stream().limit(MAX_CHOICES).toList());
    }

    private static Optional<RecentTicket> byNumber(String words, Situation situation) {
        Matcher number = NUMBER.matcher(words);
        while (number.find()) {
            String digits = number.group(1);
            Optional<RecentTicket> ticket = situation.tickets().stream()
                    .filter(each -> each.number().toString().equals(digits))
                    .findFirst();
            if (ticket.isPresent()) {
                return ticket;
            }
        }
        return Optional.empty();
    }

    private static boolean isJustNumber(String words) {
        return words.strip().matches("(?:查一下|查询|查)?(?:编号|工单号|工单|单号)?[:：\\s]*[0-9]{2,9}(?:号)?[。？?]?");
    }

    /** Returns whether the text mentions the ticket's category, building or spot. */
    private static boolean mentions(String words, RecentTicket ticket) {
        return ticket.about().stream().anyMatch(words::contains)
                || THAT_ONE.matcher(words).results().anyMatch(name -> ticket.place()
                        .contains(name.group(1)))
                || buildingsIn(ticket.place()).stream().anyMatch(buildingsIn(words)::contains);
    }

    /** Returns the building numbers in the text. */
    private static Set<String> buildingsIn(String words) {
        Set<String> places = new HashSet<>();
        Matcher place = PLACE.matcher(words);
        while (place.find()) {
            places.add(place.group(1));
        }
        return places;
    }
}
