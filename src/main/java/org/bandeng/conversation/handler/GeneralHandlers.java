package org.bandeng.conversation.handler;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PhoneContacts;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.OpenReport;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Step;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.command.GeneralCommand;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Carries out the commands about the sender themselves, and those that only get a fixed reply. */
@Component
@RequiredArgsConstructor
public class GeneralHandlers implements CommandHandlers {

    private final DialogRunner dialogs;
    private final DialogActionExecutor actions;
    private final Clock clock;

    @Override
    public List<CommandHandler<?>> handlers() {
        return List.of(
                CommandHandler.of(
                        GeneralCommand.SetHome.class,
                        (command, context) -> note(command.ticket(), command.words(), context)
                                .then(Mono.defer(() -> dialogs.runTurn(
                                        context.withoutSideQuestion(),
                                        DialogHandlers.start("address", command.words(), context))))),
                CommandHandler.of(GeneralCommand.MoveAway.class, (command, context) -> moveAway(context)),
                CommandHandler.of(GeneralCommand.SetContact.class, this::setContact),
                CommandHandler.of(GeneralCommand.ReturnToBot.class, this::returnToBot),
                CommandHandler.of(GeneralCommand.LookUpTicket.class, this::lookUp),
                CommandHandler.of(GeneralCommand.Complain.class, this::complain),
                CommandHandler.of(GeneralCommand.PassOn.class, this::passOn),
                CommandHandler.of(GeneralCommand.DeclineSurvey.class, this::declineSurvey),
                CommandHandler.of(GeneralCommand.Deny.class, this::deny),
                CommandHandler.of(
                        GeneralCommand.Inform.class, (command, context) -> say(command.notice(), Map.of(), context)));
    }

    /** The assignee of the report just made needs the address or number too. */
    private Mono<Void> note(String ticket, Input.Words words, MessageContext context) {
        return ticket.isEmpty()
                ? Mono.empty()
                : actions.execute(new DialogAction.AddToTicket(ticket, words.text()), context)
                        .then();
    }

    /** An open question for the new address ends too. */
    private Mono<TurnResult> moveAway(MessageContext context) {
        MessageContext after =
                context.isAskedBy("address") ? context.with(context.before().withoutTop()) : context;
        return actions.execute(new DialogAction.MoveAway(), context)
                .then(Mono.defer(() -> say("move-away-done", Map.of(), after)));
    }

    private Mono<TurnResult> setContact(GeneralCommand.SetContact command, MessageContext context) {
        return actions.execute(new DialogAction.SaveContact(command.name(), command.phone()), context)
                .then(note(command.ticket(), command.words(), context))
                .then(Mono.defer(() -> say(
                        (command.phone().isEmpty() ? "contact" : "phone")
                                + (command.ticket().isEmpty() ? "-saved" : "-noted"),
                        Map.of(
                                "ticket.number",
                                command.ticket(),
                                "phone",
                                new PhoneContacts.ContactDetails("", command.phone()).masked()),
                        context)));
    }

    private Mono<TurnResult> returnToBot(GeneralCommand.ReturnToBot command, MessageContext context) {
        return context.scripts().all().stream()
                .filter(script -> script.steps().stream()
                        .anyMatch(step ->
                                step instanceof Step.Perform perform && perform.action() == Step.Action.HAND_BACK))
                .findFirst()
                .map(script -> dialogs.runEvent("#" + script.name(), context))
                .orElse(Mono.empty());
    }

    private Mono<TurnResult> lookUp(GeneralCommand.LookUpTicket command, MessageContext context) {
        return actions.execute(new DialogAction.FindTicket(command.number()), context)
                .map(found -> found.values()
                        .getOrDefault(
                                "ticket.line", context.render("ticket-not-found", Map.of("number", command.number()))))
                .flatMap(
                        line -> dialogs.runTurn(context, Input.Event.of("ticket-number", Map.of("ticket.line", line))));
    }

    /** One apology, and then the words become a part of the open report or the beginning of a new one. */
    private Mono<TurnResult> complain(GeneralCommand.Complain command, MessageContext context) {
        if (OpenReport.isGrumble(context.dialogState())
                && command.isBare()
                && !context.mayBeReport(command.words().text())) {
            // Asking again would end in a ticket that says neither what is wrong nor where.
            return passOn(
                    new GeneralCommand.PassOn("anger-passed-on"),
                    context.with(context.before().withoutTop()));
        }
        Input input = context.isInDialog()
                ? new Input.Command(Input.Command.Type.ADD_DETAIL, command.words())
                : opening(command);
        return dialogs.runTurn(context, input).map(result -> result.precededBy(context.render("apology", Map.of())));
    }

    /** Without a category, the bot asks what has happened. */
    private static Input opening(GeneralCommand.Complain command) {
        Input.Words complaint = command.words();
        String mark = command.isBare() ? OpenReport.GRUMBLE : OpenReport.COMPLAINT;
        return complaint.analysis().script().isEmpty()
                ? new Input.Event("not-understood", complaint, Map.of(mark, "true"), List.of())
                : new Input.Command(Input.Command.Type.START, complaint);
    }

    private Mono<TurnResult> passOn(GeneralCommand.PassOn command, MessageContext context) {
        boolean noted = command.equals(GeneralCommand.PassOn.BESIDE_NOTE);
        if (noted && context.resident().isWithStaff() && context.before().passedOnAt() != null) {
            // Earlier words still wait, and staff need no second alert.
            return Mono.empty();
        }
        ReplyPart reply =
                context.part(noted ? ReplyPart.Kind.ADVICE : ReplyPart.Kind.ANSWER, command.notice(), Map.of());
        return actions.execute(new DialogAction.HandOver(command.mayBeChatter()), context)
                .then(Mono.defer(
                        () -> dialogs.say(context.with(context.before().withPassedOnAt(clock.instant())), reply)));
    }

    private Mono<TurnResult> declineSurvey(GeneralCommand.DeclineSurvey command, MessageContext context) {
        return Flux.fromIterable(command.tickets())
                .concatMap(ticket -> actions.execute(new DialogAction.DeclineSurvey(ticket), context))
                .then(Mono.defer(() -> say("survey-declined", Map.of(), context.withoutSideQuestion())));
    }

    private Mono<TurnResult> deny(GeneralCommand.Deny command, MessageContext context) {
        String text = context.understood().text();
        if (command.asked().kind() == Confirmation.Kind.WORK && !YesNo.isNo(text)) {
            // The reason belongs on the job: 不是，下面的管子也锈了.
            return actions.execute(ConfirmationQuestions.note(command.asked(), text), context)
                    .then(Mono.defer(() -> say("work-denied", Map.of(), context)));
        }
        return command.asked().isAboutCrisis(context.release().notices())
                ? say("danger-denied-crisis", Map.of("phone", command.asked().detail()), context)
                : say(command.asked().kind().code() + "-denied", Map.of(), context);
    }

    private Mono<TurnResult> say(String notice, Map<String, String> values, MessageContext context) {
        return dialogs.say(context, context.render(notice, values));
    }
}
