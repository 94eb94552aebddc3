package org.bandeng.ticket.chat;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bandeng.conversation.ReplyIntent;
import org.bandeng.conversation.ScriptSelector;
import org.bandeng.conversation.SubjectChangeDetector;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.CorrectionParser;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.FollowUpIntent;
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

    /** Matches descriptions of a location: 在水表井后头 is not about water. */
    private static final Pattern LOCATES = Pattern.compile("^(?:就|是|位置)?(?:在|靠|挨着)|可以[停走从]");

    /** Matches a subject with nothing but its place: 灯是3单元的. */
    private static final Pattern IS_AT = Pattern.compile(".{1,4}是[^，,\\s]{1,8}(?:单元|号楼|栋|门)的");

    /** Matches a text that says no more than where the problem also is: 电梯里也有 is not about the lift. */
    private static final Pattern THERE_TOO = Pattern.compile("[^，,\\s]{1,6}[里上边口]也(?:是|有|一样)[啊呢。]?");

    private static final Pattern SLIP = Pattern.compile("(?:上一?条|刚才|刚刚)(?:手滑|手误|[打写说]错)");

    private static final double LIKELY = 0.48;
    private static final double CLEAR = 0.75;

    /** The probability at which the category is certain: 停水了 is about water, whatever the intent seems to be. */
    private static final double CERTAIN = 0.9;

    /** Returns whether the message is a new report rather than a follow-up. */
    boolean isNewReport() {
        Script requested = release.scripts()
                .named(input.analysis().script())
                .filter(Script::opensTicket)
                .orElse(null);
        if (requested == null) {
            return false;
        }
        if (latest != null && reportsOtherFault()) {
            return true;
        }
        if (latest != null && matchesPlace(latest)) {
            return isNewReportAtSamePlace(requested, latest);
        }
        if (latest != null
                && !PlaceSlot.isStatement(input.text())
                && followUp().kind() == FollowUpIntent.DETAIL
                && (isSurely(FollowUpIntent.DETAIL) || latest.placeId() == null)) {
            // The other place is a landmark: 靠近3号楼电梯口.
            return false;
        }
        boolean other = isCertainly(requested)
                && (intent.kind() == Intent.UNDONE ? isNotReported(requested) : intent.probability() < CLEAR);
        boolean remark = intent.kind() == Intent.ADD
                || !input.analysis().place().named() && FOLLOW_UP_INTENTS.contains(intent.kind());
        return other || !remark || isOtherSubjectElsewhere();
    }

    private boolean isNewReportAtSamePlace(Script requested, RecentTicket ticket) {
        FollowUpIntent kind = followUp().kind();
        if (THERE_TOO.matcher(input.text()).matches()) {
            return false;
        }
        if (requested.answersQuestions() && requested.title().equals(ticket.title())) {
            // The same people answer both questions, and they need the first one to understand the second.
            return release.understanding().findFaqEntry(input.text()).isPresent();
        }
        if (requested.answersQuestions()) {
            return kind == FollowUpIntent.QUESTION
                    || kind == FollowUpIntent.REPORT
                    || intent.kind() == Intent.QUESTION
                            && (kind == FollowUpIntent.DETAIL && intent.probability() >= CLEAR
                                    || release.understanding()
                                            .findFaqEntry(input.text())
                                            .isPresent());
        }
        if (requested.title().equals(ticket.title()) && intent.kind() == Intent.UNDONE) {
            return false;
        }
        // A detail does not repeat the address. A resident who was misunderstood is asked to give it.
        boolean repeatsAddress = input.analysis().place().named()
                && intent.kind() == Intent.REPORT
                && !requested.title().equals(ticket.title())
                && (PlaceSlot.isStatement(input.text()) || !isSurely(FollowUpIntent.DETAIL));
        return kind == FollowUpIntent.QUESTION
                || repeatsAddress
                || !isSurely(FollowUpIntent.JOB_QUESTION) && !isSurely(FollowUpIntent.URGE) && isAnotherProblem(ticket);
    }

    /** 电梯坏了赶紧派人来, after a leak, is a report although it urges. */
    private boolean reportsOtherFault() {
        return followUp().kind() != FollowUpIntent.DETAIL
                && AnswerPatterns.describesProblem(input.text())
                && release.scripts()
                        .named(input.analysis().script())
                        .filter(requested -> requested.asksForPlace() && !requested.answersQuestions())
                        .filter(requested -> (isCertainly(requested)
                                        || intent.kind() == Intent.REPORT
                                                && isSurely(FollowUpIntent.URGE)
                                                && input.text().contains("坏了"))
                                && !reported.contains(requested.title()))
                        .isPresent();
    }

    private boolean isAnotherProblem(RecentTicket ticket) {
        return new SubjectChangeDetector(release).isAnotherProblem(input.text(), ticket.words(), ticket.title());
    }

    private Prediction<FollowUpIntent> followUp() {
        return release.understanding().followUp(input.text());
    }

    private boolean isSurely(FollowUpIntent kind) {
        return followUp().kind() == kind && followUp().probability() >= CLEAR;
    }

    /** Returns the phrase that relates the message to the ticket just reported, or else {@link FollowUpPhrase#NONE}. */
    FollowUpPhrase phrase() {
        if (latest == null) {
            return FollowUpPhrase.NONE;
        }
        String text = input.text();
        FollowUpPhrase phrase = FollowUpPhrase.of(text);
        // A ticket without a place takes any place that the resident names.
        boolean secondPlace =
                latest.placeId() != null && input.analysis().place().named() && !namesOtherSubject(latest);
        boolean holds =
                switch (phrase) {
                    case ALSO_THERE -> secondPlace && intent.kind() != Intent.DONE && intent.kind() != Intent.CANCEL;
                    // If the problem is in the resident's home, 我住5号楼 does move it.
                    case OTHER_PLACE ->
                        secondPlace
                                && !(text.startsWith("我") && latest.words().contains("家"))
                                && !AnswerPatterns.describesProblem(text)
                                && !hasCertainCategory()
                                && !(text.startsWith("我") && intent.kind() == Intent.REPORT);
                    case FUTURE_HOME -> !AnswerPatterns.describesProblem(text) && !hasCertainCategory();
                    default -> true;
                };
        return holds ? phrase : FollowUpPhrase.NONE;
    }

    /** Returns whether the text is likely about another kind of problem than the ticket. */
    private boolean namesOtherSubject(RecentTicket ticket) {
        return !LOCATES.matcher(input.text()).find()
                && release.understanding().categories(input.text()).stream()
                        .limit(1)
                        .filter(guess -> guess.probability() >= LIKELY)
                        .flatMap(guess -> release.scripts().named(guess.category()).stream())
                        .anyMatch(script -> script.opensTicket()
                                && !script.answersQuestions()
                                && !script.head().inPassing()
                                && !script.title().equals(ticket.title()));
    }

    /** Another subject at another place is a new report, whatever the intent seems to be. Only a stated correction is not. */
    private boolean isOtherSubjectElsewhere() {
        return latest != null
                && (latest.placeId() != null || PlaceSlot.isStatement(input.text()))
                && !matchesPlace(latest)
                && namesOtherSubject(latest)
                && FollowUpPhrase.of(input.text()) != FollowUpPhrase.CORRECTION
                && release.scripts()
                        .named(input.analysis().script())
                        .filter(script -> script.opensTicket() && !reported.contains(script.title()))
                        .isPresent();
    }

    /** Returns the intent of the message when read as a reply. */
    ReplyIntent replyIntent() {
        ReplyIntent kind = ReplyIntent.of(input.text(), intent);
        if (latest != null
                && CorrectionParser.parse(input.text()).isPresent()
                && correctedCategory(input.text(), latest, release).isPresent()) {
            return ReplyIntent.CORRECT;
        }
        if (kind != ReplyIntent.MARK
                && isOtherSubjectElsewhere()
                && (kind != ReplyIntent.CORRECT || hasCertainCategory())) {
            return ReplyIntent.WORDS;
        }
        if (latest != null && (kind == ReplyIntent.URGE || kind == ReplyIntent.WORDS) && reportsOtherFault()) {
            return ReplyIntent.WORDS;
        }
        if (latest != null && (kind == ReplyIntent.URGE || kind == ReplyIntent.UNDONE)) {
            // 明天上午来吧 and 今天又叫了 urge nobody.
            if (followUp().kind() != FollowUpIntent.URGE && !isSurelyAboutProgress(kind)) {
                return ReplyIntent.WORDS;
            }
        }
        if (latest != null
                && kind == ReplyIntent.WORDS
                && isSurely(FollowUpIntent.URGE)
                && !AnswerPatterns.isRefusal(input.text())
                && !AnswerPatterns.isNo(input.text())) {
            return ReplyIntent.URGE;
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
                && (!certain || IS_AT.matcher(input.text()).matches())
                && input.analysis().place().named()
                && (intent.kind() == Intent.CORRECT && !isSurely(FollowUpIntent.REPORT)
                        || SLIP.matcher(input.text()).find()
                        || latest != null
                                && latest.placeId() == null
                                && input.analysis().place().isOne()
                                && !isNewReport()
                        || new ScriptSelector(release, "").isJustAddress(input.text()));
        return moved ? ReplyIntent.CORRECT : kind;
    }

    /** The patterns and the intent classifier agree, and the words do not clearly say something else. */
    private boolean isSurelyAboutProgress(ReplyIntent kind) {
        return ReplyIntent.of(input.text()) == kind
                && intent.probability() >= CERTAIN
                && followUp().probability() < CERTAIN;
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
                .filter(script -> script.opensTicket()
                        && script.asksForPlace()
                        && !script.title().equals(ticket.title()))
                .findFirst();
    }

    /** Returns whether the message clearly belongs to one ticket category. */
    private boolean hasCertainCategory() {
        return release.scripts()
                .named(input.analysis().script())
                .filter(script -> script.opensTicket() && isCertainly(script))
                .isPresent();
    }

    /**
     * Returns whether the message names a category that the resident has not reported. 电梯又停了 names the lift; 又吵起来了 names
     * nothing.
     */
    private boolean isNotReported(Script requested) {
        return !reported.contains(requested.title())
                && requested.head().about().stream().anyMatch(input.text()::contains);
    }

    private boolean isCertainly(Script requested) {
        List<Analysis.Guess> guesses = release.understanding().categories(input.text());
        return !guesses.isEmpty()
                && guesses.get(0).category().equals(requested.name())
                && guesses.get(0).probability() >= CERTAIN;
    }

    /** Returns whether the message names the ticket's place or no place. */
    private boolean matchesPlace(RecentTicket ticket) {
        PlaceMatch place = input.analysis().place();
        return !place.named()
                || ticket.placeId() != null
                        && place.places().stream().anyMatch(each -> each.value()
                                .equals(String.valueOf(ticket.placeId().value())));
    }
}
