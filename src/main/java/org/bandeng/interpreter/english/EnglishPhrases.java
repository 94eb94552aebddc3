package org.bandeng.interpreter.english;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.chinese.EnglishText;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.SubjectStack;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Reads the English phrases that need no model. */
public record EnglishPhrases(Situation situation, Message message) {

    public Optional<Command> read() {
        if (!message.isEnglish()) {
            // A greeting changes nobody's language.
            return greeting();
        }
        if (isOnly("person", "staff")) {
            return Optional.of(new GeneralCommand.RequestPerson(message.words()));
        }
        if (isOnly("status") && !situation.isInDanger()) {
            return Optional.of(new GeneralCommand.ListTickets(message.words()));
        }
        return rating().or(this::samePlace).or(this::greeting).or(this::notFixed);
    }

    /** A caption of the survey, or a digit beside words such as "stars". */
    private Optional<Command> rating() {
        List<String> said = words().without(message.text(), "score", "courtesy").words();
        List<String> captions = situation.texts().words("english-rating").words();
        List<KnownTicket> surveyed = situation.surveyed();
        boolean answersSurvey = SubjectStack.of(situation, message).has(Subject.Kind.SURVEY)
                && situation.questions().isEmpty()
                && !AnswerPatterns.hasQuestionMark(message.text());
        return IntStream.rangeClosed(1, captions.size())
                .filter(any -> answersSurvey && surveyed.size() == 1)
                .filter(score -> EnglishText.of(captions.get(score - 1)).equals(EnglishText.of(message.text()))
                        || (said.equals(List.of(String.valueOf(score))) && words().has("score", message.text())))
                .<Command>mapToObj(score -> new FollowUpCommand.Rate(surveyed.get(0), score, true, "", message.words()))
                .findFirst();
    }

    /** It answers a script's question for the place, or that of a receipt. The room stays out, because the new report may be about a neighbour. */
    private Optional<Command> samePlace() {
        boolean asked = situation.isAsking(OpenQuestion.OfDialog::isForPlace);
        Optional<KnownTicket> unplaced = situation
                .openTicketWithin(KnownTicket.ONE_TALK)
                .filter(ticket -> ticket.isOwn()
                        && KnownPlace.of(message.reader(), ticket).isVague());
        return situation.ordinaryTickets().stream()
                .filter(ticket -> ticket.isInTalk() && isOnly("same-place"))
                .map(ticket -> KnownPlace.of(message.reader(), ticket))
                .filter(known -> !known.isVague())
                .flatMap(known -> Stream.ofNullable(known.place()))
                .findFirst()
                .map(place -> message.words().at(MessageReader.only(place, "")))
                .flatMap(words -> asked
                        ? Optional.of(new DialogCommand.Answer(words))
                        : unplaced.map(ticket -> new FollowUpCommand.Relocate(ticket, words)));
    }

    /** In the middle of something, "hello" may ask whether anybody is coming. */
    private Optional<Command> greeting() {
        boolean greets = situation.texts().isListed("english-greeting", message.text())
                && SubjectStack.of(situation, message).all().isEmpty()
                && situation.dialog().top() == null;
        return situation
                .scripts()
                .named("greeting")
                .filter(any -> greets)
                .map(script -> new DialogCommand.Start(message.words().forScript(script.name()), false));
    }

    private Optional<Command> notFixed() {
        return situation.reported().stream()
                .limit(1)
                .filter(ticket -> ticket.isFinished()
                        && isOnly("not-fixed")
                        && situation.dialogQuestion().isEmpty())
                .findFirst()
                .map(ticket -> new FollowUpCommand.NotFixed(ticket, true, message.words()));
    }

    private EnglishWords words() {
        return new EnglishWords(situation.texts(), message.reader().directory());
    }

    private boolean isOnly(String... lists) {
        String rest = String.join(" ", words().without(message.text(), lists).words());
        return Stream.of(lists).anyMatch(list -> words().has(list, message.text()))
                && words().without(rest, "opening", "courtesy").isEmpty();
    }
}
