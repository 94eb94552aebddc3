package org.bandeng.ticket.chat;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.SubjectChangeDetector;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.nlu.Intent;
import org.bandeng.nlu.Prediction;

/** Finds a new report among the messages that a resident writes to staff. The bot takes it, so that it gets a ticket. */
final class NewReportDetector {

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
        boolean announced = SubjectChangeDetector.hasConnective(input.text());
        boolean located = input.analysis().place().named();
        boolean specific = script.asksForPlace() && release.soundsLikeReport(input.text());
        boolean reports = intent.kind() == Intent.REPORT
                ? announced || located || specific
                : specific && (announced || located) && intent.kind() != Intent.DONE;
        Set<String> titles = recent.stream().map(RecentTicket::title).collect(Collectors.toSet());
        return reports
                && recent.stream().filter(RecentTicket::isOpen).allMatch(ticket -> new FollowUpClassifier(
                                release, input, intent, ticket, titles)
                        .isNewReport());
    }
}
