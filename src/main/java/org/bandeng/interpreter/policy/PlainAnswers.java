package org.bandeng.interpreter.policy;

import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.OptionReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.TopicAnswer;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.notification.ChatQuestion;

/** No guess casts a vote, records consent, declines or publishes. Words that are no plain answer become a note on their topic. */
record PlainAnswers(Turn turn, Situation situation, Clause said, Decision decision) {

    Decision apply() {
        return decision.flatMap(command -> command instanceof GeneralCommand.AnswerFeature answer
                        && answer.question().isAboutTopic()
                ? checked(answer)
                : Stream.of(isReportInstead(command) ? turn.reports().report(said.words()) : command));
    }

    /** 闻到一股焦糊味 chooses none of an event's slots, and must not get the list again. */
    private boolean isReportInstead(Command command) {
        return command instanceof GeneralCommand.AnswerFeature answer
                && !turn.isExact()
                && answer.value().isEmpty()
                && answer.question().isAboutActivity()
                && !turn.startsReport()
                && (said.isSureReport()
                        || said.today().isPresent()
                        || (said.mayBeReport() && turn.message().mayTellOfHarm()));
    }

    private Stream<Command> checked(GeneralCommand.AnswerFeature answer) {
        ChatQuestion asked = answer.question();
        String text = said.text();
        if (turn.isExact() && (asked.takesText() || asksAgain(answer))) {
            return Stream.of(answer);
        }
        boolean besideReport = turn.startsReport() && said.announcesMatter() && !asked.isAboutMediation();
        Optional<Command> plain = openQuestion(asked)
                .flatMap(open -> new TopicAnswer(new OptionReader(open), text)
                        .plain()
                        // The report after a vote is not its reason.
                        .map(match -> besideReport ? new OptionReader.Match(match.value(), "") : match)
                        .map(match -> GeneralCommand.AnswerFeature.of(open, match, text)));
        if (plain.isPresent() || !new TopicEvidence(turn, said, asked).isOtherProblem()) {
            return Stream.of(plain.orElse(GeneralCommand.Feature.about(asked, GeneralCommand.Feature.NOTE, text)));
        }
        return turn.startsReport() ? Stream.empty() : Stream.of(turn.reports().report(said.words()));
    }

    /** A mediation's commands are strict: they ask again after a yes in other words. */
    private static boolean asksAgain(GeneralCommand.AnswerFeature answer) {
        return answer.value().isEmpty()
                || (answer.question().isAboutMediation() && answer.value().equals("1"));
    }

    private Optional<OpenQuestion.OfFeature> openQuestion(ChatQuestion asked) {
        return situation
                .featureQuestions()
                .filter(open -> open.question().equals(asked))
                .findFirst();
    }
}
