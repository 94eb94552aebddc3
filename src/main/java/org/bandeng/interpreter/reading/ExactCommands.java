package org.bandeng.interpreter.reading;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import org.bandeng.chinese.MessageText;
import org.bandeng.chinese.TextPattern;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.CorrectionParser;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.RatingParser;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.ValueType;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.OptionReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.TopicAnswer;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Repair;
import org.bandeng.notification.ChatQuestion;

/** Reads what needs no model: taps, codes, numbers, the scripts' start phrases and the exact words of an answer. */
public record ExactCommands(Situation situation, Message message, List<Command> found) {

    private static final TextPattern TAPPED_FEATURE =
            TextPattern.compile("([a-z-]{1,40}):([0-9]{1,18})(?::(.{0,40}))?");

    /** A longer text that holds a slot's value may say more, so a model reads it. */
    private static final int LONGEST_BARE_ANSWER = 6;

    List<Command> tapped() {
        GeneralCommand.TapRating rating =
                GeneralCommand.TapRating.of(message.tap()).orElse(null);
        if (rating != null) {
            // If the button's survey is answered, a second tap soon after the first one corrects it.
            return situation
                    .ticket(rating.ticket())
                    .filter(ticket -> ticket.rated() && ticket.surveyed() == null)
                    .map(ticket -> List.<Command>of(
                            rating, new FollowUpCommand.Rate(ticket, rating.score(), true, "", message.words())))
                    .orElse(List.of(rating));
        }
        if (message.tap().startsWith("answer:") && situation.dialog().top() != null) {
            return List.of(new DialogCommand.Answer(message.words()));
        }
        return ofId(message.tap(), GeneralCommand.Feature.Trigger.TAP).stream().toList();
    }

    /** An id with a colon names a question. A button of the account's menu has none, and is read like its caption. */
    Optional<Command> outdatedTap() {
        boolean answers = message.tap().startsWith("rate:")
                || RatingParser.parse(message.text()).isPresent()
                || YesNo.of(message.text()).isAnswer();
        return message.tap().contains(":") && answers
                ? Optional.of(new GeneralCommand.Inform("tap-outdated"))
                : Optional.empty();
    }

    /** Returns the commands that features have found in this way. */
    List<Command> ofFeatures(GeneralCommand.Feature.Trigger trigger) {
        return found.stream()
                .filter(command -> command instanceof GeneralCommand.Feature feature && feature.trigger() == trigger)
                .toList();
    }

    ExactTicketCommands tickets() {
        return new ExactTicketCommands(situation, message);
    }

    /** Reads the id of a feature's button or QR code: NAME:NUMBER or NAME:NUMBER:WORDS. */
    public static Optional<Command> ofId(String id, GeneralCommand.Feature.Trigger trigger) {
        Matcher parts = TAPPED_FEATURE.matcher(id);
        return parts.matches()
                ? Optional.of(new GeneralCommand.Feature(
                        parts.group(1),
                        trigger,
                        Long.parseLong(parts.group(2)),
                        Objects.requireNonNullElse(parts.group(3), ""),
                        "",
                        ""))
                : Optional.empty();
    }

    private List<OpenQuestion.OfFeature> featureQuestions() {
        return message.tap().contains(":")
                ? List.of()
                : situation.featureQuestions().toList();
    }

    List<Command> dictated() {
        return featureQuestions().stream()
                .filter(question -> question.question().type() == ChatQuestion.Type.DICTATION)
                .<Command>map(question -> GeneralCommand.AnswerFeature.inWords(question, message.text()))
                .toList();
    }

    /** Finds the feature's question of which the text is just an option. One that the text mentions comes first. */
    Optional<Command> chosenOption() {
        String text = message.text();
        List<OpenQuestion.OfFeature> open = featureQuestions();
        boolean mentionsOne = open.stream()
                // A topic's receipt repeats its title, but offers nothing to choose.
                .filter(question -> !question.question().isAboutTopic()
                        || question.question().isPoll())
                .anyMatch(question -> new OptionReader(question).isMentionedIn(text));
        for (OpenQuestion.OfFeature question : open) {
            OptionReader reader = new OptionReader(question);
            if (question.question().unclear() != null
                    && question.recency() == OpenQuestion.Recency.ADJACENT
                    && situation.texts().isListed("not-meant", text)) {
                return Optional.of(new GeneralCommand.Feature(
                        GeneralCommand.Feature.NOT_MEANT,
                        GeneralCommand.Feature.Trigger.EXACT,
                        question.question().unclear()));
            }
            Optional<OptionReader.Match> match = toTopic(reader)
                    .or(() -> reader.match(text).filter(found -> found.comment().isEmpty()))
                    .filter(found -> !mentionsOne || reader.isMentionedIn(text) || reader.takesStance());
            if (match.isPresent()) {
                return Optional.of(GeneralCommand.AnswerFeature.of(question, match.get(), text));
            }
        }
        return Optional.empty();
    }

    /** A party's no may give its reason. The words would otherwise be taken as a statement, and the terms would stand. */
    private Optional<OptionReader.Match> toTopic(OptionReader reader) {
        ChatQuestion asked = reader.question();
        return !asked.isAboutTopic()
                ? Optional.empty()
                : new TopicAnswer(reader, message.text())
                        .plain()
                        .filter(found -> found.comment().isEmpty()
                                || (asked.isAboutMediation()
                                        && found.value().equals("2")
                                        && message.alarm().isEmpty()));
    }

    /** At the question whether it is a neighbour's matter, 另一件事 is the answer. */
    Optional<Command> otherMatter() {
        if (!situation.texts().isListed(Repair.OTHER_MATTER, message.text())
                || situation
                        .openAlarm()
                        .filter(any -> situation.emergency() != null)
                        .isPresent()
                || situation.isAsking(asked -> asked.type().equals("join"))) {
            return Optional.empty();
        }
        return Optional.of(Optional.ofNullable(situation.latest())
                .filter(last -> !last.otherMatter().isEmpty() && last.age().compareTo(Subject.OURS) <= 0)
                .map(last -> new ReportBuilder(situation, message).apart(last.otherMatter()))
                .orElseGet(() -> new GeneralCommand.Unclear(message.words())));
    }

    /** In a dialog, only a phrase of a script that may interrupt counts. Any other may be the answer. */
    Optional<Command> started() {
        Script script = situation.scripts().startedBy(message.written()).orElse(null);
        if (script == null) {
            return Optional.empty();
        }
        Set<String> events = script.head().events();
        Situation.Emergency open = situation.emergency();
        boolean ownBusiness = script.opensTicket() || script.head().interrupts();
        if (open != null
                && !open.calledOff()
                && (events.contains("emergency") || !(ownBusiness || events.contains("thanks")))) {
            // 喂 and another 救命 ask whether anybody is coming.
            return Optional.of(new EmergencyBuilder(situation, message).update(open, "hurry", false));
        }
        if (events.contains("emergency")) {
            return Optional.of(alarm());
        }
        if (situation.askingScript().filter(asking -> !asking.isFallback()).isPresent()
                && !script.head().interrupts()) {
            return Optional.empty();
        }
        return Optional.of(
                situation.sender().withStaff() && !ownBusiness
                        ? new GeneralCommand.MessageToStaff()
                        : new ReportBuilder(situation, message).start(script, message.words()));
    }

    /** After the question about danger, 救命 is about the words that led to it. */
    private Command alarm() {
        return situation
                .confirmation(Confirmation.Kind.DANGER)
                .map(asked -> new AnswerBuilder(situation, message).confirmedAlarm(asked))
                .orElseGet(() -> new EmergencyBuilder(situation, message).alarm(message.alarm(), message.text()));
    }

    Optional<Command> navigation() {
        Predicate<String> says =
                command -> situation.scripts().standardReplies().isCommand(command, message.text());
        OpenQuestion.OfDialog asked = situation.dialogQuestion().orElse(null);
        Input.Words words = message.words();
        if (says.test("cancel")) {
            return Optional.of(
                    asked != null && asked.context().optional()
                            ? new DialogCommand.Skip(words)
                            : new DialogCommand.Cancel(words));
        }
        if (AnswerPatterns.isRefusal(message.text()) && asked != null && goesOnWithout(asked)) {
            return Optional.of(new DialogCommand.Skip(words));
        }
        if (says.test("resume") && (asked == null || !asked.isFilledBy(words))) {
            return Optional.of(new DialogCommand.Resume(words));
        }
        if (asked != null && says.test("back")) {
            return Optional.of(new DialogCommand.Back(words));
        }
        return asked != null && says.test("restart") ? Optional.of(new DialogCommand.Restart(words)) : Optional.empty();
    }

    /** An emergency must not wait for its place. In a report, 没有 may be about a photo, and 不知道 is no wish to drop it. */
    private boolean goesOnWithout(OpenQuestion.OfDialog asked) {
        return situation.isAskedBy("emergency")
                || (asked.isForPlace()
                        && situation.hasDraft()
                        && ExactConfirmation.answer(message.text(), Confirmation.Kind.ABANDON, situation.texts())
                                != YesNo.YES);
    }

    /** An assignee who is asked about the work can write anything, also about a fire. */
    Optional<Command> bareAnswer() {
        Input.Words words = message.words();
        return situation
                .dialogQuestion()
                .filter(asked ->
                        (situation.isAskedBy("work") && !mayProposeVisit(asked, words)) || isBareValue(asked, words))
                .map(asked -> isVisitForJob(words)
                        ? new DialogCommand.RepeatQuestion(words)
                        : Optional.of(new WorkAnswers(situation, message, asked))
                                .filter(any -> situation.isAskedBy("work"))
                                .flatMap(WorkAnswers::read)
                                .orElseGet(() -> new AnswerBuilder(situation, message).toDialog(words)));
    }

    /** 1013 明天3点上门 may be typed past the question why a job cannot be done. As the answer, it would end that job. */
    private boolean isVisitForJob(Input.Words words) {
        return words.analysis().time() != null
                && situation.tickets().stream()
                        .anyMatch(job -> job.isAssigned() && words.text().startsWith(job.number()));
    }

    /** An assignee who is asked for a job, and names a time, may have gone on to a visit. */
    private static boolean mayProposeVisit(OpenQuestion.OfDialog asked, Input.Words words) {
        return asked.type().equals("ticket") && words.analysis().time() != null;
    }

    private static boolean isBareValue(OpenQuestion.OfDialog asked, Input.Words words) {
        String text = words.text();
        PlaceMatch place = words.place();
        if (asked.isForPlace()) {
            return AnswerPatterns.ordinal(text) > 0
                    || (!place.places().isEmpty()
                            && CorrectionParser.parse(text).isEmpty()
                            && !AnswerPatterns.saysMoreThan(text, place.one().name()));
        }
        boolean bare = AnswerPatterns.normalize(text).length() <= LONGEST_BARE_ANSWER
                || text.chars().noneMatch(Character::isLetter);
        return (asked.context().optional() && AnswerPatterns.isRefusal(text))
                || (bare && !place.named() && CorrectionParser.parse(text).isEmpty() && asked.isFilledBy(words))
                || AnswerPatterns.ordinal(text) > 0
                || (asked.slot().type() == ValueType.FLAG && (YesNo.isYes(text) || YesNo.isNo(text)));
    }

    Optional<Command> wordless() {
        if (MessageText.hasWords(message.written())) {
            return Optional.empty();
        }
        if (situation.dialogQuestion().isPresent()) {
            return Optional.of(new DialogCommand.RepeatQuestion(Input.Words.of("")));
        }
        if (situation.sender().withStaff()) {
            return Optional.of(new GeneralCommand.MessageToStaff());
        }
        return situation
                .scripts()
                .forEvent("thanks")
                .filter(script -> message.isGesture())
                .map(script -> new ReportBuilder(situation, message).start(script, message.words()))
                .or(() -> Optional.of(new GeneralCommand.Unreadable()));
    }
}
