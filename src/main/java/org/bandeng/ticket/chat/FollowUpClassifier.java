package org.bandeng.ticket.chat;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.conversation.ReplyIntent;
import org.bandeng.conversation.ScriptSelector;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.dialog.CorrectionParser;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.Intent;
import org.bandeng.nlu.Prediction;
import org.jspecify.annotations.Nullable;

/**
 * Classifies a message sent after a report as a follow-up or a new report. A clear new report always wins, because as a comment
 * it would never reach the right assignee.
 *
 * @param release provides the scripts that open tickets
 * @param intent the predicted intent of the message
 * @param latest the ticket the resident has just reported, or null
 * @param reported the titles of the resident's tickets
 */
record FollowUpClassifier(
        DialogRelease release,
        Input.Words input,
        Prediction<Intent> intent,
        @Nullable RecentTicket latest,
        Set<String> reported) {

    /** Intents that refer to an existing ticket. 师傅来过了 没修好 is neither praise nor a new report. */
    private static final Set<Intent> FOLLOW_UP_INTENTS =
            EnumSet.of(Intent.ADD, Intent.UNDONE, Intent.DONE, Intent.PROGRESS);

    private static final Pattern ANOTHER = Pattern.compile("^(?:还有(?!没)|另外|再报|再说一|对了|顺便|顺带)");

    /** Matches descriptions of a location: 在水表井后头 is not about water. */
    private static final Pattern LOCATES = Pattern.compile("^(?:就|是|位置)?(?:在|靠|挨着)");

    /** Matches questions that only the ticket's assignee can answer: 师傅电话多少, 这个收费吗. */
    private static final Pattern ABOUT_THE_JOB =
            Pattern.compile("师傅|谁来|留人|在家等|^(?:那|这个?|维?修|上门)*+(?:需?要不?)*+(?:收不?收?费|[收花给]?钱|多少钱|免费)");

    private static final double PROBABLE = 0.6;
    private static final double CLEAR = 0.75;

    /** The probability at which the category is certain: 停水了 is about water, whatever the intent seems to be. */
    private static final double CERTAIN = 0.9;

    /** Returns whether the message is a new report rather than a follow-up. */
    boolean isNewReport() {
        Script matter = release.scripts()
                .named(input.reading().matter())
                .filter(Script::isMatter)
                .orElse(null);
        if (matter == null) {
            return false;
        }
        boolean other = isCertainly(matter)
                && (intent.kind() == Intent.UNDONE ? isNotReported(matter) : intent.probability() < CLEAR);
        boolean another = ANOTHER.matcher(input.text()).find();
        if (latest == null || !matchesPlace(latest)) {
            boolean remark = intent.kind() == Intent.ADD
                    || !input.reading().place().named() && FOLLOW_UP_INTENTS.contains(intent.kind());
            return other || !remark;
        }
        if (matter.title().equals(latest.title())
                || intent.kind() == Intent.ADD && LOCATES.matcher(input.text()).find()) {
            return false;
        }
        return switch (intent.kind()) {
            // A follow-up does not repeat the address.
            case REPORT -> other || another || input.reading().place().named() || intent.probability() >= PROBABLE;
            case QUESTION ->
                intent.probability() >= CLEAR
                                && !ABOUT_THE_JOB.matcher(input.text()).find()
                        || release.understanding().findFaqEntry(input.text()).isPresent();
            default -> other || another;
        };
    }

    /** Returns whether a clause of the text introduces another subject. */
    static boolean announcesAnother(String words) {
        return Stream.of(words.split("[，,。！!\\s]")).anyMatch(ANOTHER.asPredicate());
    }

    /** Returns the intent of the message when read as a reply. */
    ReplyIntent replyIntent() {
        ReplyIntent kind = ReplyIntent.of(input.text(), intent);
        if (latest != null
                && CorrectionParser.parse(input.text()).isPresent()
                && correctedCategory(input.text(), latest, release).isPresent()) {
            return ReplyIntent.CORRECT;
        }
        boolean certain = hasCertainCategory();
        if (kind == ReplyIntent.UNDONE && certain && isNewReport()) {
            // For example 电梯又停了 from a resident who has only reported a lamp.
            return ReplyIntent.WORDS;
        }
        if (kind == ReplyIntent.DONE
                && ReplyIntent.of(input.text()) == ReplyIntent.WORDS
                && certain
                && intent.probability() < CLEAR) {
            return ReplyIntent.WORDS;
        }
        // A new place without a new problem corrects the latest report: 歪的那根在中心广场 我记混了.
        boolean moved = kind == ReplyIntent.WORDS
                && !certain
                && input.reading().place().named()
                && (intent.kind() == Intent.CORRECT || new ScriptSelector(release, "").isJustAddress(input.text()));
        return moved ? ReplyIntent.CORRECT : kind;
    }

    /** Returns the category that replaces the ticket's, if the message denies the ticket's subject and names another. */
    static Optional<Script> correctedCategory(String words, RecentTicket ticket, DialogRelease release) {
        String meant = CorrectionParser.withoutNegatedPart(words);
        boolean denied = ticket.about().stream().anyMatch(words::contains)
                && ticket.about().stream().noneMatch(meant::contains);
        return release.understanding().categories(meant).stream()
                .limit(1)
                .filter(guess -> ticket.own() && denied && guess.isSure())
                .flatMap(guess -> release.scripts().named(guess.category()).stream())
                .filter(script -> script.isMatter()
                        && script.asksForPlace()
                        && !script.title().equals(ticket.title()))
                .findFirst();
    }

    /** Returns whether the message clearly belongs to one ticket category. */
    private boolean hasCertainCategory() {
        return release.scripts()
                .named(input.reading().matter())
                .filter(script -> script.isMatter() && isCertainly(script))
                .isPresent();
    }

    /**
     * Returns whether the message names a category that the resident has not reported. 电梯又停了 names the lift; 又吵起来了 names
     * nothing.
     */
    private boolean isNotReported(Script matter) {
        return !reported.contains(matter.title())
                && matter.head().about().stream().anyMatch(input.text()::contains);
    }

    private boolean isCertainly(Script matter) {
        List<Analysis.Guess> guesses = release.understanding().categories(input.text());
        return !guesses.isEmpty()
                && guesses.get(0).category().equals(matter.name())
                && guesses.get(0).probability() >= CERTAIN;
    }

    /** Returns whether the message names the ticket's place or no place. */
    private boolean matchesPlace(RecentTicket ticket) {
        PlaceMatch place = input.reading().place();
        return !place.named()
                || ticket.placeId() != null
                        && place.places().stream().anyMatch(each -> each.value()
                                .equals(String.valueOf(ticket.placeId().value())));
    }
}
