package org.bandeng.interpreter.policy;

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
import org.bandeng.interpreter.Interpretation;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.ReportBuilder;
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

    /** Returns whether the best reading takes the offer. */
    static boolean isTakenBy(Readings readings) {
        return readings.best().stream()
                .flatMap(best -> best.commands().stream())
                .anyMatch(command -> answerIn(command)
                        .filter(answer -> !answer.value().isEmpty())
                        .isPresent());
    }

    /** The offer is no question to insist on. Words that do not take it are read as if it had not been made. */
    static Readings withoutUnclearAnswers(Readings readings) {
        Readings rest = readings;
        while (rest.best().stream().flatMap(best -> best.commands().stream()).anyMatch(command -> answerIn(command)
                .filter(answer -> answer.value().isEmpty())
                .isPresent())) {
            rest = rest.withoutBest();
        }
        return rest;
    }

    /** Returns the readings with a report in place of each answer that takes the offer. */
    Readings withReports(Readings readings) {
        return new Readings(readings.all().stream()
                .map(reading -> mayAnswer(reading) ? withReport(reading) : reading)
                .toList());
    }

    private static boolean mayAnswer(Interpretation reading) {
        return reading.isExact() || reading.labels().stream().anyMatch(label -> label.verb() == Verb.ANSWER);
    }

    private Interpretation withReport(Interpretation reading) {
        List<Command> commands = reading.commands().stream()
                .map(command -> answerIn(command)
                        .filter(answer -> !answer.value().isEmpty())
                        .map(this::report)
                        .orElse(command))
                .toList();
        return new Interpretation(commands, reading.probability(), reading.labels());
    }

    private static Optional<GeneralCommand.AnswerFeature> answerIn(Command command) {
        return command instanceof GeneralCommand.AnswerFeature answer
                        && answer.question().command().equals(NAME)
                ? Optional.of(answer)
                : Optional.empty();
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
        PlaceMatch named = message.words().analysis().place();
        Input.Words words = new Input.Words(
                (summary + " " + answer.comment()).strip(),
                MessageAnalysis.of(
                                named.named() ? named : place(answer.question().subject(), offered[1]))
                        .withToday(true));
        return situation
                .scripts()
                .named(utility.category())
                .or(() -> new ScriptChoice(situation.scripts(), message.reader().understanding()).catchAll())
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
