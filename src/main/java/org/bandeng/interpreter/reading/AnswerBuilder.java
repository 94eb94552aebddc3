package org.bandeng.interpreter.reading;

import java.util.List;
import java.util.Optional;
import org.bandeng.chinese.Clauses;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.CandidateMatcher;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.YesNo;
import org.bandeng.dialog.slot.SlotMatch;
import org.bandeng.dialog.slot.SlotType;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.OptionReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.nlu.danger.DangerSigns;
import org.bandeng.nlu.danger.HazardWords;
import org.bandeng.notification.ChatQuestion;

/** Makes the command for words that a model takes for the answer to an open question. */
public record AnswerBuilder(Situation situation, Message message) {

    private static final SlotType.ParseContext FIRST_TRY =
            new SlotType.ParseContext(0, List.of(), Answer.NOTHING, false);

    Optional<Command> answer(Label label) {
        Input.Words words = message.words(label.words());
        OpenQuestion question = situation.questions().get(Integer.parseInt(label.target()));
        if (question instanceof OpenQuestion.OfFeature asked) {
            if (asked.question().type() == ChatQuestion.Type.TEXT) {
                return Optional.of(GeneralCommand.AnswerFeature.inWords(asked, words.text()));
            }
            OptionReader.Match match = new OptionReader(asked)
                    .match(words.text())
                    .or(() -> inLastClause(asked, words.text()))
                    .orElse(OptionReader.Match.UNCLEAR);
            return Optional.of(GeneralCommand.AnswerFeature.of(asked, match, words.text()));
        }
        if (question instanceof OpenQuestion.OfConfirmation asked) {
            return Optional.of(toConfirmation(asked.waiting(), words));
        }
        if (label.kind().equals("same-place")) {
            return situation.reported().stream()
                    .findFirst()
                    .map(ticket -> toDialog(KnownPlace.locate(message.reader(), ticket, words)));
        }
        ReportBuilder reports = new ReportBuilder(situation, message);
        // The answer to "what is the matter?" is the report itself, so its words choose the category.
        boolean isReport = !situation.vagueOpening().isEmpty()
                || (situation.askingScript().filter(Script::isFallback).isPresent()
                        && words.place().named());
        return Optional.of(isReport ? reports.report(words) : toDialog(words));
    }

    /** An answer often gives its reason first: 明天要去医院，去不了. */
    private static Optional<OptionReader.Match> inLastClause(OpenQuestion.OfFeature asked, String text) {
        List<Integer> cuts = Clauses.cuts(text);
        int last = cuts.get(Math.max(0, cuts.size() - 2));
        return new OptionReader(asked)
                .match(text.substring(last))
                .filter(match -> last > 0
                        && !match.value().isEmpty()
                        && asked.question().type() == ChatQuestion.Type.SINGLE_CHOICE)
                .map(match -> new OptionReader.Match(match.value(), Clauses.part(text, 0, last)));
    }

    public Command toDialog(Input.Words words) {
        return PlaceAnswer.of(
                situation,
                message,
                situation.isAskedBy("emergency") ? new EmergencyBuilder(situation, message).atOnce(words) : words);
    }

    /** A no counts in any words, and a yes must be exact. To danger, both must be plain: 不用 is no denial, and 好的 is no yes. */
    private Command toConfirmation(Confirmation asked, Input.Words words) {
        if (asked.kind() == Confirmation.Kind.STILL_DANGER) {
            return message.alarm().isEmpty()
                    ? new GeneralCommand.AskAgain(asked, asked.tickets())
                    : new EmergencyBuilder(situation, message).stillInDanger();
        }
        if (asked.kind() == Confirmation.Kind.DANGER) {
            return hasNewSign(asked) || YesNo.affirmsDanger(message.text(), situation.texts())
                    ? confirmedAlarm(asked)
                    : guessedDenial(asked);
        }
        if (SlotType.plain("yes-no").parse(words, FIRST_TRY) instanceof SlotMatch.Filled filled
                && filled.answer().equals(Answer.of(false))) {
            return denial(asked);
        }
        List<Candidate> listed = asked.tickets().stream()
                .flatMap(number -> situation.ticket(number).stream())
                .map(ticket -> ticket.choice(situation.texts()))
                .toList();
        return new GeneralCommand.AskAgain(
                asked,
                CandidateMatcher.match(words.text(), listed)
                        .map(one -> List.of(one.value()))
                        .orElse(asked.tickets()));
    }

    /** 着火是昨天的事 only repeats the sign that was asked about, and 万一着火了 goes on with the story. */
    private boolean hasNewSign(Confirmation asked) {
        return message.dangerSign().isPresent()
                && !Clause.of(situation, message).isPastOrSupposed()
                && !HazardWords.kindsIn(asked.words()).containsAll(HazardWords.kindsIn(message.text()))
                && !YesNo.hasDenialOfDanger(message.text(), situation.texts());
    }

    /** A guess that there is no danger counts only beside a listed denial. Otherwise the bot asks again, and keeps the words for the alarm. */
    Command guessedDenial(Confirmation asked) {
        return YesNo.hasDenialOfDanger(message.text(), situation.texts())
                ? new GeneralCommand.Deny(asked)
                : new GeneralCommand.AskAgain(asked.withWords(asked.words() + "，" + message.text()), asked.tickets());
    }

    /** Raises the alarm for the message that led to the question about danger. */
    public Command confirmedAlarm(Confirmation asked) {
        String kind = message.analyses()
                .dangerSign(asked.words())
                .map(DangerSigns.Sign::kind)
                .orElseGet(() -> message.understanding().detectEmergency(asked.words(), 0));
        return new EmergencyBuilder(situation, message).alarm(kind, asked.words() + "，" + message.text());
    }

    /** Words that were no objection to a withdrawal were a report. */
    Command denial(Confirmation asked) {
        Optional<KnownTicket> emergency = asked.kind() == Confirmation.Kind.STILL_DANGER
                ? situation.ticket(asked.tickets().get(0))
                : Optional.empty();
        if (emergency.isPresent()) {
            return new EmergencyBuilder(situation, message).noDanger(emergency.get(), asked.words());
        }
        if (asked.kind() == Confirmation.Kind.RELOCATE) {
            // A problem at a place that is not the ticket's is a second report.
            return new ReportBuilder(situation, message)
                    .problemIn(message.words(asked.words()))
                    .filter(report -> AnswerPatterns.describesProblem(asked.words()))
                    .orElse(new GeneralCommand.Deny(asked));
        }
        return asked.kind() == Confirmation.Kind.RESTORE
                ? new ReportBuilder(situation, message).report(message.words(asked.words()))
                : new GeneralCommand.Deny(asked);
    }
}
