package org.bandeng.ticket.chat;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.bandeng.conversation.ReplyIntent;
import org.bandeng.conversation.ScriptChoice;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.Intent;
import org.bandeng.nlu.Prediction;
import org.jspecify.annotations.Nullable;

/**
 * What a resident writes after something was registered: more about it, or a new matter. A new matter that is taken for a remark is
 * lost to whoever would repair it, so a clear one always counts.
 *
 * @param release whose scripts register matters
 * @param intent what the resident probably wants with the words
 * @param latest what they reported a moment ago; null: nothing
 * @param reported the titles of all that they have reported
 */
record FollowingWords(
        DialogRelease release,
        Input.Words input,
        Prediction<Intent> intent,
        @Nullable RecentTicket latest,
        Set<String> reported) {

    /** 师傅来过了 没修好 is neither praise nor a new report. */
    private static final Set<Intent> OF_WHAT_WAS_REPORTED =
            EnumSet.of(Intent.ADD, Intent.UNDONE, Intent.DONE, Intent.PROGRESS);

    private static final Pattern ANOTHER = Pattern.compile("^(?:还有(?!没)|另外|再报|再说一|对了|顺便|顺带)");

    /** 在水表井后头 is not about water. */
    private static final Pattern LOCATES = Pattern.compile("^(?:就|是|位置)?(?:在|靠|挨着)");

    private static final double PROBABLE = 0.6;
    private static final double CLEAR = 0.75;

    /** 停水了 is about water whatever else it sounds like. */
    private static final double CERTAIN = 0.9;

    /** Whether the words speak of something to be registered, and not only of more about what was. */
    boolean areNew() {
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
        if (latest == null || !isThere(latest)) {
            boolean remark = intent.kind() == Intent.ADD
                    || !input.reading().place().named() && OF_WHAT_WAS_REPORTED.contains(intent.kind());
            return other || !remark;
        }
        if (matter.title().equals(latest.title())
                || intent.kind() == Intent.ADD && LOCATES.matcher(input.text()).find()) {
            return false;
        }
        return switch (intent.kind()) {
            // A remark does not repeat the address.
            case REPORT -> other || another || input.reading().place().named() || intent.probability() >= PROBABLE;
            case QUESTION ->
                intent.probability() >= CLEAR
                        || release.understanding().answer(input.text()).isPresent();
            default -> other || another;
        };
    }

    /** What the words mean after something that the resident was told. */
    ReplyIntent kind() {
        ReplyIntent kind = ReplyIntent.of(input.text(), intent);
        boolean certain = areCertain();
        if (kind == ReplyIntent.UNDONE && certain && areNew()) {
            // 电梯又停了, of who has reported a lamp alone.
            return ReplyIntent.WORDS;
        }
        if (kind == ReplyIntent.DONE
                && ReplyIntent.of(input.text()) == ReplyIntent.WORDS
                && certain
                && intent.probability() < CLEAR) {
            return ReplyIntent.WORDS;
        }
        // Another place with nothing new to report belongs to what was just reported: 歪的那根在中心广场 我记混了.
        boolean moved = kind == ReplyIntent.WORDS
                && !certain
                && input.reading().place().named()
                && (intent.kind() == Intent.CORRECT || new ScriptChoice(release, "").isJustAddress(input.text()));
        return moved ? ReplyIntent.CORRECT : kind;
    }

    /** Whether the words are about a matter and no other. */
    private boolean areCertain() {
        return release.scripts()
                .named(input.reading().matter())
                .filter(script -> script.isMatter() && isCertainly(script))
                .isPresent();
    }

    /** 电梯又停了 names the lift, and they have reported none; 又吵起来了 names nothing. */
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

    /** Whether the words name no place, or the same. */
    private boolean isThere(RecentTicket ticket) {
        PlaceMatch place = input.reading().place();
        return !place.named()
                || ticket.placeId() != null
                        && place.places().stream().anyMatch(each -> each.value()
                                .equals(String.valueOf(ticket.placeId().value())));
    }
}
