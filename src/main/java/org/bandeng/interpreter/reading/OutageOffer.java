package org.bandeng.interpreter.reading;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Utility;
import org.bandeng.data.Coded;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.ScriptChoice;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.notification.ChatQuestion;

/** The offer of a ticket that follows an answer about an outage. It keeps the utility and the place, so nothing is guessed again. */
public record OutageOffer(Situation situation, Message message) {

    private static final String NAME = "outage-register";

    /** Returns the question. Its subject is the place's id, and its only value the utility's code and the place's name. */
    public static ChatQuestion question(Utility utility, Candidate place, NotificationTexts texts) {
        List<String> wordings =
                List.of(texts.render(NAME + "-options", Map.of()).split("/", -1));
        return ChatQuestion.choice(NAME, place.value().isEmpty() ? 0 : Long.parseLong(place.value()))
                .withOptions(List.of(new ChatQuestion.Option(utility.code() + " " + place.name(), wordings)))
                .asFollowUp();
    }

    /** Returns the reading with a report in place of an answer that takes the offer. */
    public Interpretation withReport(Interpretation reading) {
        return !answers(reading, true)
                ? reading
                : reading.withCommands(reading.commands().stream()
                        .map(command ->
                                isAnswer(command, true) ? report((GeneralCommand.AnswerFeature) command) : command)
                        .toList());
    }

    /** Returns whether a reading takes the offer, or else whether it is an unclear answer to it. */
    public static boolean answers(Interpretation reading, boolean takes) {
        return (reading.isExact() || reading.labels().stream().anyMatch(label -> label.verb() == Verb.ANSWER))
                && reading.commands().stream().anyMatch(command -> isAnswer(command, takes));
    }

    public static boolean is(ChatQuestion question) {
        return question.command().equals(NAME);
    }

    private static boolean isAnswer(Command command, boolean takes) {
        return command instanceof GeneralCommand.AnswerFeature answer
                && is(answer.question())
                && answer.value().isEmpty() != takes;
    }

    private Command report(GeneralCommand.AnswerFeature answer) {
        ReportBuilder reports = new ReportBuilder(situation, message);
        String[] offered = answer.value().split(" ", 2);
        Utility utility = Coded.find(Utility.class, offered[0]).orElse(null);
        if (utility == null) {
            // Earlier releases stored the report's text as the value.
            return reports.report(message.words((answer.value() + " " + answer.comment()).strip()));
        }
        String summary = offered[1] + situation.texts().render("outage-" + utility.code() + "-report", Map.of());
        PlaceMatch named = message.place();
        Input.Words words = new Input.Words(
                (summary + " " + answer.comment()).strip(),
                MessageAnalysis.of(
                                named.named() ? named : place(answer.question().subject(), offered[1]))
                        .withToday(true));
        return situation
                .scripts()
                .named(utility.category())
                .or(() -> new ScriptChoice(situation.scripts(), message.understanding()).catchAll())
                .map(script -> reports.start(script, words))
                .orElseGet(() -> new GeneralCommand.RequestPerson(words));
    }

    private PlaceMatch place(long id, String name) {
        Optional<Place> known =
                id == 0 ? Optional.empty() : message.reader().directory().place(new PlaceId(id));
        return known.map(Place::kind)
                .map(kind -> new PlaceMatch(
                        List.of(new Candidate(String.valueOf(id), name)),
                        kind != Place.Kind.BUILDING && kind != Place.Kind.COMPOUND,
                        true,
                        kind == Place.Kind.COMPOUND))
                .orElse(PlaceMatch.NOWHERE);
    }
}
