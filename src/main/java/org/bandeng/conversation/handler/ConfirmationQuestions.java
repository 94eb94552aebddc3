package org.bandeng.conversation.handler;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bandeng.chinese.Excerpt;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.NewReport;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.reading.ExactConfirmation;
import org.bandeng.interpreter.reading.JobNames;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Asks whether a guess is right. This is no script, so that no edit of the dialogs can let a guess end a ticket. */
record ConfirmationQuestions(DialogActionExecutor actions, DialogRunner dialogs) {

    private static final int SHOWN_WORDS = 14;

    /**
     * Adds the question to the replies so far. The words become a note on the likeliest ticket, because they may say
     * something else.
     */
    Mono<TurnResult> ask(Decision.Confirm confirm, Situation situation, TurnResult before, MessageContext context) {
        Confirmation asked = confirm.question().withMessageId(context.messageId());
        if (isAskedAlready(confirm, situation, context)) {
            return Mono.just(withoutAsking(confirm, situation.texts(), before)
                    .withState(before.after().withConfirmation(asked)));
        }
        boolean ends = asked.kind() == Confirmation.Kind.WITHDRAW
                || asked.kind() == Confirmation.Kind.SOLVED
                || asked.kind() == Confirmation.Kind.MOVE_AWAY;
        // A resident can answer only one question, and a new report needs its answer more.
        boolean reportAsks = ends
                && !confirm.commands().isEmpty()
                && before.after().dialogState().top() != null;
        String words = confirm.again() ? insteadOfAnswer(confirm, situation, context) : asked.words();
        Mono<Input.Outcome> noted = isNoted(confirm) && !words.isEmpty()
                ? Mono.defer(() -> actions.execute(note(asked, words), context))
                : Mono.empty();
        return acceptJob(asked, situation, context)
                .then(noted)
                .thenReturn(
                        reportAsks
                                ? before
                                : NewReport.beforeOtherQuestion(before, situation.texts())
                                        .then(TurnResult.of(
                                                asked.kind() == Confirmation.Kind.WORK
                                                        ? aboutJobs(asked, situation, context)
                                                        : question(asked, confirm.again(), situation),
                                                withoutWorkDialog(before.after(), asked, context)
                                                        .withConfirmation(asked))));
    }

    /** A story gets the question about danger once. Only an unclear answer right after it, another report and words of despair get it again. */
    private static boolean isAskedAlready(Decision.Confirm confirm, Situation situation, MessageContext context) {
        return confirm.asks(Confirmation.Kind.DANGER)
                && !confirm.question().isAboutCrisis(situation.texts())
                && !situation.sender().dangersAsked().isEmpty()
                && (confirm.again()
                        ? !confirm.commands().isEmpty() || context.before().lastQuestion() == null
                        : !startsAnotherReport(confirm, situation));
    }

    private static boolean startsAnotherReport(Decision decision, Situation situation) {
        return decision.any(command -> command.startsReport(situation))
                && situation.openTicketWithin(KnownTicket.ONE_TALK).isPresent();
    }

    /** A yes still raises the alarm, so nothing else may be asked. All but a plain piece of the story get the number to call. */
    private static TurnResult withoutAsking(Decision.Confirm confirm, NotificationTexts texts, TurnResult before) {
        TurnResult rest = NewReport.beforeOtherQuestion(before, texts)
                .without(ReplyPart.Kind.LEAD_IN)
                .without(ReplyPart.Kind.QUESTION);
        return confirm.again() && !rest.reply().isEmpty() && confirm.all(Command::addsWords)
                ? rest
                : rest.with(texts.part(ReplyPart.Kind.ADVICE, "danger-unanswered", phone(confirm.question(), texts)));
    }

    /** Repeats a question about jobs. People send several photos in a row, so this does not count towards {@link QuestionLimit}. */
    static TurnResult afterPhoto(Confirmation asked, Situation situation, TurnResult result, MessageContext context) {
        return result.with(aboutJobs(asked, situation, context))
                .withState(result.after().withConfirmation(asked.withMessageId(context.messageId())));
    }

    /** As with every command of an assignee, the question of the one before is dropped. */
    private static StoredConversation withoutWorkDialog(
            StoredConversation after, Confirmation asked, MessageContext context) {
        return asked.kind() == Confirmation.Kind.WORK && context.with(after).isInAssigneeDialog()
                ? after.withoutTop()
                : after;
    }

    /** Whoever has worked on a job has it, even if they never answer. Otherwise a second colleague would be sent. */
    private Mono<Void> acceptJob(Confirmation asked, Situation situation, MessageContext context) {
        boolean works = asked.kind() == Confirmation.Kind.WORK && JobSteps.isWork(asked.detail());
        return Flux.fromIterable(situation.jobs())
                .filter(job -> works
                        && asked.tickets().equals(List.of(job.number()))
                        && job.status() == KnownTicket.Status.DISPATCHED)
                .filter(job -> isSurely(job, asked, situation, context))
                .concatMap(job ->
                        actions.execute(new DialogAction.Work(JobSteps.ACCEPT, job.number(), "", "", 0, ""), context))
                .then();
    }

    private static boolean isSurely(KnownTicket job, Confirmation asked, Situation situation, MessageContext context) {
        Message words = context.read(asked.words(), "");
        return situation.jobs().size() == 1
                || new JobNames(situation, words)
                        .in(words.text(), situation.jobs())
                        .equals(List.of(job));
    }

    /** Returns the words that came instead of an answer; empty if they only agree or choose a ticket, or a command has taken them. */
    private static String insteadOfAnswer(Decision.Confirm confirm, Situation situation, MessageContext context) {
        String text = context.understood().text();
        boolean chooses = situation
                .confirmation()
                .filter(open -> !open.tickets().equals(confirm.question().tickets()))
                .isPresent();
        boolean tells = AnswerPatterns.isSentence(text)
                && !chooses
                && !YesNo.of(text).isAnswer()
                && ExactConfirmation.answer(text, confirm.question().kind(), situation.texts()) != YesNo.YES
                && confirm.commands().stream().noneMatch(FollowUpCommand.class::isInstance);
        return tells ? text : "";
    }

    /** Keeps words on the likeliest ticket of a question. An assignee's words are internal until they confirm the command. */
    static DialogAction note(Confirmation asked, String words) {
        String ticket = asked.tickets().get(0);
        return asked.kind() == Confirmation.Kind.WORK
                ? new DialogAction.Work(DialogAction.Work.INTERNAL_NOTE, ticket, words, "", 0, "")
                : new DialogAction.AddToTicket(ticket, words);
    }

    /**
     * Ends a question that was not answered. A report is registered, and everything else stays as it is.
     *
     * @param words what the resident has said instead, for the report; may be empty
     */
    Mono<TurnResult> takeSafeAnswer(Confirmation asked, String words, MessageContext context) {
        NotificationTexts texts = context.release().notices();
        return switch (asked.kind()) {
            case ABANDON -> dialogs.runTurn(context, QuestionLimit.safeAnswer(words));
            // It is not asked again, but a late yes still raises the alarm for the first words.
            case DANGER ->
                dialogs.say(
                        context.with(context.before().withConfirmation(asked)),
                        texts.render(
                                asked.isAboutCrisis(texts) ? "danger-unanswered-crisis" : "danger-unanswered",
                                phone(asked, texts)));
            case MOVE_AWAY -> dialogs.say(context, texts.render("move-away-unanswered", Map.of()));
            case WORK -> dialogs.say(context, texts.render("unanswered-work", Map.of()));
            case STILL_DANGER -> dialogs.say(context, texts.render("still-danger-unanswered", Map.of()));
            case WITHDRAW, SOLVED, RESTORE, TODAY, REPAIR, RELOCATE ->
                dialogs.say(context, texts.render("unanswered", Map.of()));
        };
    }

    private static Map<String, String> phone(Confirmation asked, NotificationTexts texts) {
        return Map.of("phone", asked.detail().isEmpty() ? texts.render("danger-numbers", Map.of()) : asked.detail());
    }

    private static boolean isNoted(Decision.Confirm confirm) {
        return switch (confirm.question().kind()) {
            case WITHDRAW, SOLVED, STILL_DANGER, RELOCATE -> true;
            // The job that the sender chooses gets the words then.
            case WORK -> confirm.question().tickets().size() == 1;
            case TODAY -> confirm.commands().stream().allMatch(ConfirmationQuestions::notesNothing);
            case REPAIR -> confirm.again();
            case RESTORE, ABANDON, DANGER, MOVE_AWAY -> false;
        };
    }

    private static boolean notesNothing(Command command) {
        return command instanceof FollowUpCommand about
                && List.of("choice", "registered").contains(about.reply());
    }

    private static ReplyPart question(Confirmation asked, boolean again, Situation situation) {
        NotificationTexts texts = situation.texts();
        String name = asked.kind().code();
        if (asked.isAboutCrisis(texts)) {
            return texts.part(ReplyPart.Kind.QUESTION, "danger-ask-crisis", Map.of("phone", asked.detail()));
        }
        if (asked.kind() == Confirmation.Kind.DANGER) {
            return texts.part(ReplyPart.Kind.QUESTION, "danger-ask", phone(asked, texts));
        }
        if (asked.kind() == Confirmation.Kind.MOVE_AWAY) {
            return texts.part(ReplyPart.Kind.QUESTION, "move-away-ask", Map.of());
        }
        if (asked.kind() == Confirmation.Kind.ABANDON) {
            return texts.part(
                    ReplyPart.Kind.QUESTION,
                    "abandon-ask",
                    Map.of("title", situation.askingScript().map(Script::title).orElse("")));
        }
        List<KnownTicket> tickets = asked.tickets().stream()
                .flatMap(number -> situation.tickets().stream()
                        .filter(ticket -> ticket.number().equals(number))
                        .limit(1))
                .toList();

        if (tickets.size() > 1) {
            return texts.part(
                    ReplyPart.Kind.QUESTION,
                    name + "-which",
                    Map.of(
                            "list",
                            numbered(tickets.stream()
                                    .map(ticket -> ticket.choice(texts).name())
                                    .toList())));
        }
        Map<String, String> values = new HashMap<>(
                Map.of("ticket.number", asked.tickets().get(0), "text", asked.words(), "place", asked.detail()));
        tickets.forEach(ticket -> values.put("ticket.title", ticket.title()));
        if (tickets.stream().anyMatch(ticket -> ticket.isEnquiry(situation.scripts()))) {
            values.put(NotificationTexts.KIND, "enquiry");
        }

        return texts.part(ReplyPart.Kind.QUESTION, name + (again ? "-ask-again" : "-ask"), values);
    }

    /** Each question names the place and the problem, and quotes what the resident will read. */
    private static ReplyPart aboutJobs(Confirmation asked, Situation situation, MessageContext context) {
        NotificationTexts texts = situation.texts();
        List<KnownTicket> jobs = asked.tickets().stream()
                .flatMap(number ->
                        situation.jobs().stream().filter(job -> job.number().equals(number)))
                .toList();
        List<String> lines = jobs.stream()
                .map(job -> texts.render(
                        "job-line",
                        Map.of(
                                "ticket.number",
                                job.number(),
                                "ticket.place",
                                job.place().isEmpty() ? job.title() : job.place(),
                                "summary",
                                Excerpt.of(context.read(job.words(), "").withoutAddress(), SHOWN_WORDS))))
                .toList();
        String step = JobSteps.single(asked.detail());
        boolean all = !step.equals(asked.detail());
        String job = jobs.size() == 1 ? lines.get(0) : "编号 " + asked.tickets().get(0);
        return texts.part(
                ReplyPart.Kind.QUESTION,
                jobs.size() <= 1 ? "work-ask" : all ? "job-confirm-all" : "job-confirm-which",
                Map.of(
                        "title",
                        job,
                        "ticket.number",
                        asked.tickets().get(0),
                        "ticket.title",
                        jobs.stream().map(KnownTicket::title).findFirst().orElse(""),
                        "list",
                        numbered(lines),
                        "name",
                        texts.render("work-action-" + step, Map.of("text", asked.told())),
                        "note",
                        asked.told().isEmpty() || step.equals(JobSteps.PAID)
                                ? ""
                                : texts.render("job-confirm-told", Map.of("text", asked.told()))));
    }

    private static String numbered(List<String> lines) {
        return IntStream.range(0, lines.size())
                .mapToObj(i -> (i + 1) + ". " + lines.get(i))
                .collect(Collectors.joining("\n"));
    }
}
