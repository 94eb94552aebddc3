package org.bandeng.conversation.handler;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.LocalFacts;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.EstateQuestions;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.StandardAnswers;
import org.bandeng.conversation.TurnResult;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Step;
import org.bandeng.interpreter.AskedQuestion;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.knowledge.FoundAnswer;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Carries out the commands about a ticket. Most start the script {@code follow-up}, which has their replies. */
@Component
@RequiredArgsConstructor
public class FollowUpHandlers implements CommandHandlers {

    /** A longer question about the ticket's state probably says more, so the assignee reads it too. */
    private static final int LONGEST_BARE_QUESTION = 16;

    private static final Set<String> ANSWERED_BY_THE_BOT = Set.of("choice", "registered", "when");

    private final DialogRunner dialogs;
    private final DialogActionExecutor actions;
    private final StandardAnswers standard;
    private final OfficeSettings office;

    @Override
    public List<CommandHandler<?>> handlers() {
        return List.of(
                after(
                        FollowUpCommand.Complain.class,
                        command -> new DialogAction.Complain(number(command), text(command))),
                CommandHandler.of(FollowUpCommand.RaisePriority.class, this::raisePriority),
                CommandHandler.of(FollowUpCommand.Recategorize.class, this::recategorize),
                CommandHandler.of(FollowUpCommand.Merge.class, this::merge),
                CommandHandler.of(FollowUpCommand.Withdraw.class, this::withdraw),
                CommandHandler.of(FollowUpCommand.Restore.class, this::restore),
                CommandHandler.of(FollowUpCommand.Rate.class, this::rate),
                CommandHandler.of(FollowUpCommand.NotFixed.class, this::notFixed),
                CommandHandler.of(
                        FollowUpCommand.SameProblem.class,
                        (command, context) ->
                                run(command, context.with(context.before().withoutTop()))),
                CommandHandler.of(
                        FollowUpCommand.OtherProblem.class,
                        (command, context) -> note(command, context)
                                .then(Mono.defer(() -> dialogs.runEvent("not-understood", context)))),
                CommandHandler.of(
                        FollowUpCommand.Relocate.class,
                        (move, context) -> answer(move, context)
                                .map(result -> new EstateQuestions(context).afterMove(move, result))),
                CommandHandler.of(FollowUpCommand.class, this::answer));
    }

    private Mono<TurnResult> answer(FollowUpCommand command, MessageContext context) {
        Optional<FoundAnswer> found =
                context.understood().answerTo(text(command)).or(() -> costOfRepairs(command, context));
        boolean byTheBot = found.isPresent() || ANSWERED_BY_THE_BOT.contains(command.reply());
        if (found.isEmpty() && isForAssignee(command)) {
            return askAssignee(command, context);
        }
        Mono<Void> noted =
                byTheBot && text(command).length() > LONGEST_BARE_QUESTION ? note(command, context) : Mono.empty();
        return noted.then(Mono.defer(() -> found.isPresent()
                ? dialogs.say(context.withoutSideQuestion(), text(command), found.get())
                : run(command, context)));
    }

    /** The bot knows the deadline, but only whoever has accepted the job knows when they come, or how long a part takes. */
    private static boolean isForAssignee(FollowUpCommand command) {
        return command.reply().equals("when")
                && command.ticket().isOwn()
                && command.ticket().status() == KnownTicket.Status.ACCEPTED;
    }

    /** The script urges a late ticket with these words, so they need no note then. */
    private Mono<TurnResult> askAssignee(FollowUpCommand command, MessageContext context) {
        return find(command, context)
                .flatMap(ticket -> ticket.isTrue("ticket.late")
                        ? run(command, command.reply(), ticket, context)
                        : note(command, context)
                                .then(Mono.defer(() -> run(command, context)))
                                .map(result ->
                                        result.with(context.part(ReplyPart.Kind.RECEIPT, "assignee-asked", Map.of()))));
    }

    /** The office's answer for the ticket's category is more exact, and the script gives it. */
    private Optional<FoundAnswer> costOfRepairs(FollowUpCommand command, MessageContext context) {
        String category = command.ticket().script();
        return command.reply().equals("cost")
                        && !context.understood().hasRejectedAnswerTo(text(command))
                        && standard.of(category, AskedQuestion.Topic.COST, context)
                                .isEmpty()
                ? context.estates().costOf(category, office, context)
                : Optional.empty();
    }

    private <C extends FollowUpCommand> CommandHandler<C> after(Class<C> type, Function<C, DialogAction> action) {
        return CommandHandler.of(
                type,
                (command, context) -> actions.execute(action.apply(command), context)
                        .flatMap(outcome -> run(command, command.reply(), outcome, context)));
    }

    private Mono<TurnResult> run(FollowUpCommand command, MessageContext context) {
        return find(command, context).flatMap(found -> run(command, command.reply(), found, context));
    }

    private Mono<Input.Outcome> find(FollowUpCommand command, MessageContext context) {
        return actions.execute(new DialogAction.FindTicket(number(command)), context)
                .filter(found -> !found.values().isEmpty());
    }

    private Mono<TurnResult> run(FollowUpCommand command, String reply, Input.Outcome ticket, MessageContext context) {
        Map<String, String> known = ticketVariables(ticket);
        if (command instanceof FollowUpCommand.NotFixed notFixed && notFixed.sure()) {
            // The answer to the question whether to reopen, in the scripts of all releases.
            known.put("again", "true");
        }
        boolean asks = command instanceof FollowUpCommand.AskAbout && !reply.equals("question");
        // A dialog folder of an earlier release has no script for questions.
        boolean scripted = asks && context.scripts().forEvent("ticket-question").isPresent();
        String former = ANSWERED_BY_THE_BOT.contains(reply) ? "choice" : "question";
        known.put(scripted ? "asks" : "reply", asks && !scripted ? former : reply);
        return dialogs.runTurn(
                context.withoutSideQuestion(),
                new Input.Event(scripted ? "ticket-question" : "follow-up", command.words(), known, List.of()));
    }

    static Map<String, String> ticketVariables(Input.Outcome outcome) {
        Map<String, String> variables = new HashMap<>(outcome.values());
        variables.keySet().removeIf(name -> !name.startsWith("ticket."));
        return variables;
    }

    private Mono<Void> note(FollowUpCommand command, MessageContext context) {
        return actions.execute(new DialogAction.AddToTicket(number(command), text(command)), context)
                .then();
    }

    /** A ticket that is for today already can only be urged. */
    private Mono<TurnResult> raisePriority(FollowUpCommand.RaisePriority command, MessageContext context) {
        return actions.execute(new DialogAction.Prioritize(number(command), text(command)), context)
                .flatMap(outcome -> outcome.isTrue("changed") && outcome.isTrue("ticket.unattended")
                        ? sayUnattended(outcome, context)
                        : run(command, outcome.isTrue("changed") ? command.reply() : "urge", outcome, context));
    }

    /** The script would promise haste for a job that nobody can take today. */
    private Mono<TurnResult> sayUnattended(Input.Outcome raised, MessageContext context) {
        Map<String, String> values = ticketVariables(raised);
        values.put("ticket.office", values.getOrDefault("ticket.spoken_office", ""));
        values.put("due", values.getOrDefault("ticket.due", ""));
        String phone =
                new LocalFacts(office, context.owners(), context.estates().known()).nightPhone();
        values.put("phone", phone);
        return say(
                phone.isEmpty() ? "today-unattended-no-phone" : "today-unattended",
                values,
                context.withoutSideQuestion());
    }

    private Mono<TurnResult> recategorize(FollowUpCommand.Recategorize command, MessageContext context) {
        String title =
                context.scripts().named(command.script()).map(Script::title).orElse("");
        return actions.execute(
                        new DialogAction.Recategorize(number(command), command.script(), title, text(command)), context)
                .flatMap(outcome -> outcome.isTrue("changed")
                                || "withdrawn".equals(outcome.values().get("ticket.status"))
                        ? run(command, "category", outcome, context)
                        : say(
                                command.script().isEmpty() ? "correction-noted" : "category-unchanged",
                                ticketVariables(outcome),
                                context));
    }

    private Mono<TurnResult> merge(FollowUpCommand.Merge command, MessageContext context) {
        String duplicate = command.duplicate().number();
        return actions.execute(new DialogAction.Merge(number(command), duplicate), context)
                .flatMap(outcome -> {
                    Map<String, String> values = ticketVariables(outcome);
                    // The one with an agreed visit stays.
                    values.put("number", duplicate.equals(values.get("ticket.number")) ? number(command) : duplicate);
                    return outcome.isTrue("changed")
                            ? say("tickets-merged", values, context.withoutSideQuestion())
                            : run(command, context);
                });
    }

    /** The first release's script knows no withdrawal, and stays in force if the office has edited it. */
    private Mono<TurnResult> withdraw(FollowUpCommand.Withdraw command, MessageContext context) {
        boolean inScript = context.scripts().all().stream()
                .flatMap(script -> script.steps().stream())
                .anyMatch(step -> step instanceof Step.Perform perform && perform.action() == Step.Action.WITHDRAW);
        boolean enquiry = command.ticket().isEnquiry(context.scripts());
        return inScript && !enquiry
                ? run(command, context)
                : actions.execute(new DialogAction.Withdraw(number(command), text(command)), context)
                        .flatMap(outcome -> {
                            Map<String, String> values = ticketVariables(outcome);
                            values.put("ticket.number", number(command));
                            values.put(NotificationTexts.KIND, enquiry ? "enquiry" : "");
                            String usual = outcome.isTrue("withdrawn") ? "withdraw-done" : "withdraw-too-late";
                            return say(
                                    outcome.values().getOrDefault(DialogActionExecutor.UNCHANGED, usual),
                                    values,
                                    context);
                        });
    }

    private Mono<TurnResult> restore(FollowUpCommand.Restore command, MessageContext context) {
        return actions.execute(new DialogAction.Restore(number(command)), context)
                .flatMap(outcome -> {
                    Map<String, String> values = ticketVariables(outcome);
                    values.put("due", values.getOrDefault("ticket.due", ""));
                    String notice = switch (outcome.values().getOrDefault("restored", "")) {
                        case "true" -> "restored";
                        case "too-late" -> "restore-too-late";
                        default -> "restore-nothing";
                    };
                    return say(notice, values, context);
                });
    }

    /** Unless the bot is sure, the script asks first. The words then go on the ticket now, because the resident may never answer. */
    private Mono<TurnResult> notFixed(FollowUpCommand.NotFixed command, MessageContext context) {
        return command.ticket().isFinished() && !command.sure()
                ? note(command, context).then(Mono.defer(() -> run(command, context)))
                : answer(command, context);
    }

    private Mono<TurnResult> rate(FollowUpCommand.Rate command, MessageContext context) {
        Mono<Input.Outcome> ticket = command.ticket().surveyed() == null
                ? actions.execute(
                        new DialogAction.RetractRating(number(command), text(command), command.score() == 0), context)
                : command.score() == 0 ? note(command, context).then(find(command, context)) : find(command, context);
        return ticket.flatMap(found -> command.ticket().surveyed() == null && !found.isTrue("retracted")
                ? run(command, "words", found, context)
                : dialogs.runTurn(
                        context.withoutSideQuestion(),
                        survey(found, command.score(), command.remark(), command.words())));
    }

    /** Returns the event that records a rating, or asks for one if the score is 0. */
    public static Input survey(Input.Outcome ticket, int score, String remark, Input.Words words) {
        Map<String, String> known = ticketVariables(ticket);
        if (score > 0) {
            known.put("score", String.valueOf(score));
        }
        if (!remark.isEmpty()) {
            known.put("remark", remark);
        }
        return new Input.Event("survey", words, known, List.of());
    }

    private Mono<TurnResult> say(String notice, Map<String, String> values, MessageContext context) {
        return dialogs.say(context, context.part(ReplyPart.Kind.RECEIPT, notice, values));
    }

    private static String number(FollowUpCommand command) {
        return command.ticket().number();
    }

    private static String text(FollowUpCommand command) {
        return command.words().text();
    }
}
