package org.bandeng.interpreter.policy;

import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.NewMatter;
import org.bandeng.interpreter.clause.QuestionReader;
import org.bandeng.interpreter.command.Label;
import org.bandeng.notification.ChatQuestion;

/** Tells whether words after an invitation only resemble a report. People ask about the venue, and sign up their relatives. */
record InvitationEvidence(Clause said, ChatQuestion asked) {

    /** Notices of works ask for reports, and a mediation has rules of its own. */
    static boolean isInvitation(ChatQuestion asked) {
        return asked.isAboutActivity()
                ? asked.type() != ChatQuestion.Type.NONE
                : asked.isAboutTopic() && !asked.isAboutMediation();
    }

    boolean reportsNothing() {
        if (!isInvitation(asked) || said.announcesMatter() || said.probability(Label::isReport) >= NewMatter.CERTAIN) {
            return false;
        }
        return said.isQuestion()
                ? isHarmless(QuestionReader.withoutForms(said))
                : isHarmless(said)
                        && !said.hasAddress()
                        && said.category().filter(said::namesThing).isEmpty();
    }

    private static boolean isHarmless(Clause words) {
        return !words.statesFault() && words.today().isEmpty() && !words.isSureReport();
    }
}
