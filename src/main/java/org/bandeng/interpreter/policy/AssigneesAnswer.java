package org.bandeng.interpreter.policy;

import java.util.List;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.clause.Assent;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.QuestionReader;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** An assignee who has named a price waits for the answer, so it reaches them whole, also if the bot could answer a part of it: 换吧，钱怎么给. */
record AssigneesAnswer(Turn turn, Situation situation, Clause said, Decision decision) {

    Decision apply() {
        if (!(turn.subject() instanceof Subject.OfTicket about)
                || about.ticket().lastWord() != KnownTicket.LastWord.ASSIGNEES
                || (turn.isExact() && !decision.all(turn::isSmallTalk))) {
            return decision;
        }
        boolean answers = decision instanceof Decision.Execute
                && !decision.commands().isEmpty()
                && !said.announcesMatter()
                && decision.all(command -> onlyAnswers(command, about.ticket()));
        return answers ? Decision.of(FollowUpCommand.Comment.plain(about.ticket(), said.words())) : decision;
    }

    private boolean onlyAnswers(Command command, KnownTicket ticket) {
        if (command instanceof FollowUpCommand about) {
            // 全屋都不热 urges nobody, and 80可以 names no time.
            return about.ticket().equals(ticket)
                    && about.is(
                            FollowUpCommand.Comment.class,
                            FollowUpCommand.AskAbout.class,
                            FollowUpCommand.NotFixed.class)
                    && !List.of("when", "registered", "anonymous").contains(about.reply());
        }
        if (FeatureEvidence.asks(command)) {
            return !QuestionReader.asksAboutOffice(said) && (said.parts().size() > 1 || !QuestionReader.isKnown(said));
        }
        return command instanceof GeneralCommand.Unclear
                ? !turn.message().mayTellOfHarm()
                : turn.isSmallTalk(command) && new Assent(said).isBareAnswer();
    }
}
