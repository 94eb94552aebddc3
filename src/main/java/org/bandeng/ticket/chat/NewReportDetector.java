package org.bandeng.ticket.chat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.SubjectChangeDetector;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.nlu.Intent;
import org.bandeng.nlu.Prediction;

/** Finds a new report where the bot expects none: in a message to staff, or behind words about an earlier ticket. */
final class NewReportDetector {

    private static final Pattern CLAUSE_END = Pattern.compile("[，,。！!；;\\s]+(?=\\S)");
    private static final int MAX_CLAUSES = 4;

    /** The classifier takes 也堵了 for a detail, and 又漏了 for a relapse. */
    private static final Set<Intent> FAULTS = Set.of(Intent.REPORT, Intent.ADD, Intent.UNDONE);

    private NewReportDetector() {}

    /** Returns whether the text reports a problem that none of the resident's open tickets covers. */
    static boolean isNewReport(MessageContext context, Input.Words input, List<RecentTicket> recent) {
        DialogRelease release = context.release();
        Script script = release.scripts()
                .named(input.analysis().script())
                .filter(each -> each.opensTicket() && !each.answersQuestions())
                .orElse(null);
        if (script == null) {
            return false;
        }
        Prediction<Intent> intent = context.interpreter().intent(input.text(), false);
        List<RecentTicket> open = recent.stream().filter(RecentTicket::isOpen).toList();
        Set<String> titles = recent.stream().map(RecentTicket::title).collect(Collectors.toSet());
        boolean otherFault = FAULTS.contains(intent.kind())
                && script.asksForPlace()
                && AnswerPatterns.describesProblem(input.text())
                && open.stream().allMatch(ticket -> new SubjectChangeDetector(release)
                        .isAnotherProblem(input.text(), ticket.words(), ticket.title()));
        return otherFault
                || (readsAsReport(input, intent.kind(), script.asksForPlace() && release.soundsLikeReport(input.text()))
                        && open.stream()
                                .allMatch(ticket ->
                                        new FollowUpClassifier(release, input, intent, ticket, titles).isNewReport()));
    }

    /** An answer to staff often mentions a problem too, so two signs of a report must agree. */
    private static boolean readsAsReport(Input.Words input, Intent intent, boolean sureOfCategory) {
        boolean standsAlone = SubjectChangeDetector.hasConnective(input.text())
                || input.analysis().place().named();
        return intent == Intent.REPORT
                ? standsAlone || sureOfCategory
                : standsAlone && sureOfCategory && intent != Intent.DONE;
    }

    /** Finds a report that follows words about an earlier ticket: 灯修好了 另外9号楼电梯坏了. */
    static Optional<Input.Words> findAfterFirstClause(MessageContext context, String text, List<RecentTicket> recent) {
        return CLAUSE_END
                .matcher(text)
                .results()
                .limit(MAX_CLAUSES)
                .map(end -> context.interpreter().interpret(text.substring(end.end()), "", ConversationState.EMPTY))
                .filter(rest -> rest.analysis().place().named() || SubjectChangeDetector.hasConnective(rest.text()))
                .filter(rest -> isNewReport(context, rest, recent))
                .findFirst();
    }

    /** Returns the part of a message that stands before its report. */
    static String wordsBefore(Input.Words report, String text) {
        int at = text.lastIndexOf(report.text());
        return at > 0 ? text.substring(0, at).strip() : text;
    }
}
