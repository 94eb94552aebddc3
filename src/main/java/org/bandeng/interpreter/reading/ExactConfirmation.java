package org.bandeng.interpreter.reading;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.TopicAnswer;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.nlu.danger.AlarmDenial;

/** Reads the exact answers to a confirmation. A yes returns the commands that were waiting. */
public record ExactConfirmation(Situation situation, Message message) {

    private static final String BESIDE_NUMBERS = "撤回和跟第个号编是就了吧";

    private static final int LONGEST_WISH = 12;

    private static final Pattern SEPARATORS = Pattern.compile("\\D+");

    /** Returns no command if no confirmation is open, or the text is no exact answer. */
    List<Command> read() {
        return situation.confirmation().map(this::read).orElse(List.of());
    }

    private List<Command> read(Confirmation asked) {
        if (asked.kind() == Confirmation.Kind.WORK && answersLaterPush()) {
            return List.of();
        }
        List<String> chosen = asked.tickets().size() > 1 ? chosen(asked.tickets()) : List.of();
        if (!chosen.isEmpty()) {
            return waiting(asked.withTickets(chosen));
        }
        if (repeatsWish(asked)) {
            return waiting(asked);
        }
        Command again = new GeneralCommand.AskAgain(asked, asked.tickets());
        return switch (answer(message.text(), asked.kind(), situation.texts())) {
            case YES -> asksWhich(asked) || affirmsSafety(asked) ? List.of(again) : waiting(asked);
            case NO -> List.of(new AnswerBuilder(situation, message).denial(asked));
            case UNCLEAR -> List.of(again);
            case OTHER -> List.of();
        };
    }

    /** An offer or a resident's words may have come since the question, and 收到 is then meant for those. */
    private boolean answersLaterPush() {
        return !situation.texts().isListed("yes", message.text())
                && YesNo.isYes(message.text())
                && situation.jobs().stream().anyMatch(job -> job.lastWord() == KnownTicket.LastWord.OURS);
    }

    private static boolean asksWhich(Confirmation asked) {
        return asked.tickets().size() > 1 && !asked.detail().endsWith(JobSteps.ALL);
    }

    /** Somebody who is asked whether they want to give up, and writes 算了不弄了 again, has answered. A longer text may be sent twice for any reason. */
    private boolean repeatsWish(Confirmation asked) {
        String text = AnswerPatterns.normalize(message.text());
        return (asked.kind() == Confirmation.Kind.ABANDON || asked.kind() == Confirmation.Kind.WITHDRAW)
                && asked.tickets().size() <= 1
                && text.length() <= LONGEST_WISH
                && text.equals(AnswerPatterns.normalize(asked.words()))
                && !Clause.of(situation, message).onlyAdmitsMistake()
                && !QuestionForms.isQuestion(message.text())
                && !message.statesFault(message.text())
                && answer(message.text(), asked.kind(), situation.texts()) != YesNo.NO;
    }

    /** The yes in 确定没事了 answers another question than the one that was asked. */
    private boolean affirmsSafety(Confirmation asked) {
        String text = AnswerPatterns.normalize(message.text());
        return asked.kind() == Confirmation.Kind.STILL_DANGER
                && situation.texts().listed("no-danger").anyMatch(text::endsWith)
                && AlarmDenial.saysSafe(message.text(), message.analyses());
    }

    public static YesNo answer(String text, Confirmation.Kind kind, NotificationTexts texts) {
        // A colleague's 好 is a yes, as in any chat. They can take the step back.
        if (kind == Confirmation.Kind.WORK && YesNo.isYes(text) && !AnswerPatterns.hasQuestionMark(text)) {
            return YesNo.YES;
        }
        return kind == Confirmation.Kind.DANGER || kind == Confirmation.Kind.STILL_DANGER
                ? YesNo.toDanger(text, texts)
                : YesNo.toConfirmation(text, kind.code(), texts);
    }

    /** Returns the listed tickets that the text selects by position, by number or as a whole. */
    private List<String> chosen(List<String> listed) {
        String text = message.text();
        if (AnswerPatterns.hasQuestionMark(text)) {
            return List.of();
        }
        if (situation.texts().isListed("all", text)) {
            return listed;
        }
        // 两个 means both, and 1别撤 the opposite of 1.
        int position = text.contains("两") ? 0 : AnswerPatterns.ordinal(text);
        boolean numbersOnly =
                text.codePoints().filter(Character::isLetter).allMatch(sign -> BESIDE_NUMBERS.indexOf(sign) >= 0);
        List<String> named = position > 0
                ? List.of(String.valueOf(position))
                : SEPARATORS
                        .splitAsStream(numbersOnly ? text : "")
                        .filter(each -> !each.isEmpty())
                        .distinct()
                        .toList();
        List<String> numbers = named.stream()
                .map(each -> each.length() == 1 && each.charAt(0) > '0' && each.charAt(0) - '0' <= listed.size()
                        ? listed.get(each.charAt(0) - '1')
                        : each)
                .toList();
        return listed.containsAll(numbers) && !message.place().named() ? numbers : List.of();
    }

    /** Returns the commands that a yes carries out. */
    public List<Command> waiting(Confirmation asked) {
        Input.Words words = Input.Words.of(asked.words());
        Stream<KnownTicket> tickets = asked.tickets().stream().flatMap(number -> situation.ticket(number).stream());
        return switch (asked.kind()) {
            case WITHDRAW ->
                tickets.flatMap(ticket -> Stream.concat(
                                Stream.of(new FollowUpCommand.Withdraw(ticket, words)), asOpinion(ticket).stream()))
                        .toList();
            case SOLVED ->
                tickets.<Command>map(ticket -> new FollowUpCommand.Fixed(
                                ticket, Input.Words.of(situation.texts().render("solved-note", Map.of()))))
                        .toList();
            case RESTORE ->
                tickets.<Command>map(ticket -> new FollowUpCommand.Restore(ticket, words))
                        .toList();
            case TODAY ->
                tickets.<Command>map(ticket -> new FollowUpCommand.RaisePriority(
                                ticket, Input.Words.of(situation.texts().render("today-note", Map.of()))))
                        .toList();
            case REPAIR -> new RepairReader(situation, message).chosen(asked);
            case RELOCATE ->
                tickets.flatMap(ticket ->
                                moved(ticket, Clause.of(situation, message).read(asked.words())).stream())
                        .toList();
            case MOVE_AWAY -> List.of(new GeneralCommand.MoveAway());
            case ABANDON -> List.of(new DialogCommand.Cancel(words));
            case DANGER -> List.of(new AnswerBuilder(situation, message).confirmedAlarm(asked));
            case STILL_DANGER -> List.of(new EmergencyBuilder(situation, message).stillInDanger());
            case WORK ->
                asked.tickets().stream().<Command>map(job -> step(asked, job)).toList();
        };
    }

    /** An opinion that was taken for a complaint goes to its topic after all. */
    private Optional<Command> asOpinion(KnownTicket ticket) {
        return situation
                .featureQuestions()
                .filter(asked -> asked.question().isAboutTopic()
                        && !asked.question().isAboutMediation()
                        && asked.age().compareTo(Subject.OURS) < 0)
                .map(OpenQuestion.OfFeature::question)
                .filter(asked -> ticket.status() == KnownTicket.Status.DISPATCHED
                        && ticket.isInTalk()
                        && new TopicAnswer(asked, ticket.words()).isOnTopic())
                .findFirst()
                .map(asked -> GeneralCommand.Feature.about(asked, GeneralCommand.Feature.NOTE, ticket.words()));
    }

    /** No standard words can give a reason, so without one that the resident may read, the script asks. */
    private static Command step(Confirmation asked, String job) {
        boolean lacksReason =
                asked.detail().equals(JobSteps.EXPLAIN) && asked.told().isEmpty();
        return new GeneralCommand.Work(
                JobSteps.single(asked.detail()), job, lacksReason ? "" : asked.words(), true, asked.told());
    }

    private List<Command> moved(KnownTicket ticket, Clause words) {
        return words.placeChange(ticket)
                .map(change -> change.commands(ticket, words.words()))
                .orElseGet(() -> List.of(new FollowUpCommand.Relocate(
                        ticket, words.words().at(message.correctedPlace(words.text(), ticket)))));
    }
}
