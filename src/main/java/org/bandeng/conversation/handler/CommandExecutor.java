package org.bandeng.conversation.handler;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.bandeng.chinese.Clauses;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.EnglishReplies;
import org.bandeng.conversation.EstateEvidence;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.Plan;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.correction.StoredInterpretation;
import org.bandeng.conversation.emergency.EmergencyReplies;
import org.bandeng.conversation.reply.RepeatedQuestions;
import org.bandeng.conversation.reply.SubjectReplies;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.OpenReport;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.policy.CommandPolicy.Result;
import org.bandeng.interpreter.policy.Decision;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Carries out a plan: the commands of its first decision that applies, and then the question that the decision asks. */
@Component
public class CommandExecutor {

    /** Thanks, or a question about the receipt that the bot has answered, begin no story unless they say more than this. */
    private static final int LONGEST_BARE_COMMAND = 16;

    private final List<CommandHandler<?>> handlers;
    private final DialogRunner dialogs;
    private final DialogActionExecutor actions;
    private final ConfirmationQuestions confirmations;
    private final QuestionLimit limit;
    private final Clock clock;

    public CommandExecutor(
            List<CommandHandlers> groups, DialogRunner dialogs, DialogActionExecutor actions, Clock clock) {
        this.clock = clock;
        this.handlers =
                groups.stream().flatMap(group -> group.handlers().stream()).toList();
        this.dialogs = dialogs;
        this.actions = actions;
        this.confirmations = new ConfirmationQuestions(actions, dialogs);
        this.limit = new QuestionLimit(dialogs);
    }

    /** Carries out the plan. Any text ends an open confirmation. */
    public Mono<TurnResult> execute(Plan plan, MessageContext given) {
        MessageContext context =
                new EstateEvidence(plan.english() ? given.inEnglish() : given, clock.instant()).after(plan.text());
        return carryOut(plan, context).map(new EnglishReplies(context)::applyTo);
    }

    private Mono<TurnResult> carryOut(Plan plan, MessageContext given) {
        Situation.Emergency open = plan.situation().emergency();
        StoredConversation before =
                open == null ? given.before() : given.before().about(open.ticket(), clock.instant());
        // A confirmation that can no longer be answered does not count against a new one.
        boolean waits = given.isInDialog() || plan.situation().confirmation().isPresent();
        // An assignee often sends a photo of the work before they answer.
        Confirmation kept = plan.situation()
                .confirmation(Confirmation.Kind.WORK)
                .filter(any -> plan.text().isEmpty())
                .orElse(null);
        MessageContext context = given.with(before.withConfirmation(kept).withAsked(waits ? before.asked() : List.of()))
                .planned(plan);
        EmergencyReplies cards = new EmergencyReplies(plan.situation(), plan.text(), context);
        SubjectReplies subjects = new SubjectReplies(plan, before.subject(), clock.instant());
        return Flux.fromIterable(plan.results())
                .concatMap(chosen -> inStory(chosen, plan, context)
                        .flatMap(result -> kept != null && isStillOpen(kept, result, context)
                                ? Mono.just(ConfirmationQuestions.afterPhoto(kept, plan.situation(), result, context))
                                : withinLimit(result, chosen.decision(), plan.situation(), context))
                        .map(result -> withDangerAsked(result, plan, context))
                        .map(result -> withDangerOpen(result, chosen.decision(), plan))
                        .map(result -> withAdvice(result, chosen.decision(), plan, context))
                        .map(result -> subjects.applyTo(result, chosen))
                        .map(result -> RepeatedQuestions.reword(
                                result, given, chosen.decision().commands()))
                        .map(result -> cards.applyTo(result, chosen.decision()))
                        .flatMap(result ->
                                new EnglishScript(dialogs, actions, context).applyTo(result, chosen.decision()))
                        .map(result -> result.withInterpretation(StoredInterpretation.of(plan, chosen))
                                .withDecision(chosen.decision())))
                .next()
                .switchIfEmpty(Mono.defer(() -> dialogs.runEvent("not-understood", context)
                        .flatMap(result -> withinLimit(result, Decision.of(), plan.situation(), context))
                        .map(cards::applyTo)));
    }

    /** Commands act beside a story, and take no words out of it. */
    private Mono<TurnResult> inStory(Result chosen, Plan plan, MessageContext given) {
        Decision decision = chosen.decision();
        String story = chosen.story();
        MessageContext context = given.withUnderstood(given.understood().withStory(story));
        boolean goesOn = decision.named()
                        .anyMatch(ticket -> !plan.situation().storyOf(ticket).isEmpty())
                || closesStory(story, plan)
                || passesOverDangerQuestion(decision, plan.situation())
                || explainsDenial(decision, plan);
        return execute(decision, plan.situation(), context)
                .delayUntil(result -> story.isEmpty()
                                || (!goesOn
                                        && context.reader().mask(plan.text()).length() <= LONGEST_BARE_COMMAND)
                        ? Mono.empty()
                        : actions.execute(new DialogAction.KeepWords(story), context));
    }

    /** 盼复，谢谢 is read as thanks, but belongs to the pieces before it. */
    private static boolean closesStory(String number, Plan plan) {
        return Clauses.of(plan.text()).size() > 1
                && plan.situation()
                        .ticket(number)
                        .filter(ticket -> !plan.situation().storyOf(ticket).isEmpty())
                        .isPresent();
    }

    /** No command takes the words of a sender who just goes on with the story. Words of despair stay off a repair's ticket. */
    private static boolean passesOverDangerQuestion(Decision decision, Situation situation) {
        return decision instanceof Decision.Confirm confirm
                && confirm.again()
                && decision.asks(Confirmation.Kind.DANGER)
                && !confirm.question().isAboutCrisis(situation.texts());
    }

    /** 不是，就是水关不住 denies the danger, and the repairer must read the rest. */
    private static boolean explainsDenial(Decision decision, Plan plan) {
        return decision.only() instanceof GeneralCommand.Deny deny
                && deny.asked().kind() == Confirmation.Kind.DANGER
                && !deny.asked().isAboutCrisis(plan.situation().texts())
                && !YesNo.isNo(plan.text());
    }

    private Mono<TurnResult> withinLimit(
            TurnResult result, Decision decision, Situation situation, MessageContext context) {
        String text = context.understood().text();
        // A bare yes or no says nothing once its question is gone.
        String words = YesNo.of(text).isAnswer() ? "" : text;
        boolean answers = decision.has(DialogCommand.Answer.class);
        boolean again = !(decision instanceof Decision.Confirm confirm) || confirm.again();
        Mono<TurnResult> registered = decision.has(GeneralCommand.Ask.class, GeneralCommand.AnswerQuestions.class)
                ? limit.afterSideQuestion(result, context)
                : Mono.empty();
        return registered.switchIfEmpty(Mono.defer(() -> limit.afterText(
                result,
                answers ? words : "",
                context,
                (asked, rest) -> asked.kind() == Confirmation.Kind.RESTORE
                        ? inOrder(restoring(asked, situation), TurnResult.silent(rest.before()), rest)
                        : confirmations.takeSafeAnswer(asked, again ? words : "", rest))));
    }

    /** Only an open ticket can take the words that led to the question. */
    private static List<Command> restoring(Confirmation asked, Situation situation) {
        return asked.tickets().stream()
                .flatMap(number -> situation.ticket(number).stream())
                .<Command>map(ticket -> new FollowUpCommand.Restore(ticket, Input.Words.of(asked.words())))
                .toList();
    }

    private TurnResult withDangerAsked(TurnResult result, Plan plan, MessageContext context) {
        return result.after().asksAboutDanger()
                ? result.withState(
                        result.after().askedAbout(context.read(plan.text(), "").hazards(), clock.instant()))
                : result;
    }

    /** A story gets the question about danger once, so a harmless piece must not end it: a late yes still counts. */
    private static TurnResult withDangerOpen(TurnResult result, Decision decision, Plan plan) {
        return plan.situation()
                .confirmation(Confirmation.Kind.DANGER)
                .filter(open -> decision.onlyAdds()
                        && !open.isAboutCrisis(plan.situation().texts()))
                .filter(_ -> result.after().confirmation() == null
                        && result.after().dialogState().top() == null)
                .map(open -> result.withState(result.after().withConfirmation(open)))
                .orElse(result);
    }

    private static TurnResult withAdvice(TurnResult result, Decision decision, Plan plan, MessageContext context) {
        TurnResult advised = result;
        for (String advice : CommandPolicy.advice(plan.situation(), context.read(plan.text(), ""), decision)) {
            advised = advised.with(ReplyPart.Kind.ADVICE.of(advice));
        }
        return advised;
    }

    private Mono<TurnResult> execute(Decision decision, Situation situation, MessageContext context) {
        Mono<TurnResult> done = inOrder(decision.commands(), TurnResult.silent(context.before()), context);
        if (decision instanceof Decision.Clarify which) {
            Input.Event question = new Input.Event(
                    "which-ticket",
                    which.command().words(),
                    Map.of("reply", replyAfterChoice(which.command().reply())),
                    which.tickets().stream()
                            .map(ticket -> ticket.choice(situation.texts()))
                            .toList());
            return done.flatMap(
                    result -> dialogs.runTurn(context.with(result.after()).withoutSideQuestion(), question)
                            .map(result::then));
        }
        return decision instanceof Decision.Confirm confirm
                ? done.flatMap(result -> confirmations.ask(confirm, situation, result, context))
                : done;
    }

    /** The script takes these replies for the receipt of a change that a handler has made, and no handler runs after a choice. */
    private static String replyAfterChoice(String reply) {
        return switch (reply) {
            case "today", "complain" -> "urge";
            case "category", "reworded" -> "words";
            default -> reply;
        };
    }

    private Mono<TurnResult> inOrder(List<Command> commands, TurnResult before, MessageContext context) {
        if (commands.isEmpty()) {
            return Mono.just(before);
        }
        Command command = commands.get(0);
        List<Command> rest = commands.subList(1, commands.size());
        if (command instanceof DialogCommand.AddDetail detail
                && rest.stream().anyMatch(DialogCommand.class::isInstance)) {
            // By itself, a detail would end the question for the place before its answer.
            StoredConversation state = before.after();
            return inOrder(
                    rest,
                    before.withState(state.withDialogState(
                            OpenReport.withDetail(context.scripts(), state.dialogState(), detail.words()))),
                    context);
        }
        Mono<TurnResult> result = Mono.defer(() -> handlerOf(command).handle(command, context.with(before.after())))
                .map(before::then);
        // Staff may have been told already. That must not decline the rest of the message.
        boolean mayDecline = before.replies().isEmpty() && !command.equals(GeneralCommand.PassOn.BESIDE_NOTE);
        return (mayDecline ? result : result.defaultIfEmpty(before)).flatMap(done -> inOrder(rest, done, context));
    }

    private CommandHandler<?> handlerOf(Command command) {
        return handlers.stream()
                .filter(handler -> handler.type().isInstance(command))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "No handler takes " + command.getClass().getSimpleName()));
    }

    private static boolean isStillOpen(Confirmation question, TurnResult result, MessageContext context) {
        return question.equals(result.after().confirmation())
                && !context.with(result.after()).isInDialog();
    }
}
