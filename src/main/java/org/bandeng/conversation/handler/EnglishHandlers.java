package org.bandeng.conversation.handler;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.emergency.EnglishAdvice;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.interpreter.command.EnglishCommand;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Changes the ticket for an English message, and lets the script {@code english} say what has happened. */
@Component
@RequiredArgsConstructor
public class EnglishHandlers implements CommandHandlers {

    private final DialogRunner dialogs;
    private final DialogActionExecutor actions;

    @Override
    public List<CommandHandler<?>> handlers() {
        return List.of(CommandHandler.of(EnglishCommand.class, this::handle));
    }

    private Mono<TurnResult> handle(EnglishCommand command, MessageContext context) {
        return Flux.fromIterable(actionsOf(command, context.release().scripts()))
                .concatWith(Mono.just(command.ticket())
                        .filter(number -> !number.isEmpty())
                        .map(DialogAction.FindTicket::new))
                .concatMap(action -> actions.execute(action, inStory(command, context)))
                .collect(
                        () -> new HashMap<>(
                                Map.of("english.step", command.kind().code())),
                        (known, outcome) -> known.putAll(outcome.values()))
                .flatMap(known ->
                        dialogs.runTurn(context, new Input.Event("english", command.words(), known, List.of())))
                .map(result -> withAdvice(result, command, context));
    }

    private static TurnResult withAdvice(TurnResult result, EnglishCommand command, MessageContext context) {
        return command.hazards().isEmpty()
                ? result
                : result.with(ReplyPart.Kind.DANGER.of(
                        EnglishAdvice.of(context.release().notices(), command.hazards())));
    }

    /** Details become a part of the ticket's text, and other words only of its history. */
    private static MessageContext inStory(EnglishCommand command, MessageContext context) {
        boolean detail = command.kind() == EnglishCommand.Kind.NOTE || command.kind() == EnglishCommand.Kind.UPDATE;
        return context.withUnderstood(context.understood().withStory(detail ? command.ticket() : ""));
    }

    private static List<DialogAction> actionsOf(EnglishCommand command, Scripts scripts) {
        String ticket = command.ticket();
        Input.Words words = command.words();

        return switch (command.kind()) {
            case REPORT -> List.of(open(words.script(), words, false, scripts));
            case ALARM ->
                ticket.isEmpty()
                        ? List.of(
                                open(scripts.forEvent("emergency").orElseThrow().name(), words, true, scripts))
                        : updates(ticket, words, scripts);
            case UPDATE -> updates(ticket, words, scripts);
            case RATING ->
                List.of(
                        new DialogAction.RetractRating(ticket, ""),
                        new DialogAction.Rate(ticket, command.score()),
                        new DialogAction.Remark(ticket, words.text()));
            case REMARK -> List.of(new DialogAction.Remark(ticket, words.text()));
            case REOPEN -> List.of(new DialogAction.Reopen(ticket, words.text()));
            case GREETING, THANKS, NOTE, PICTURE, STATUS, PERSON ->
                ticket.isEmpty() ? List.of() : List.of(new DialogAction.AddToTicket(ticket, words.text()));
        };
    }

    private static DialogAction open(String category, Input.Words words, boolean urgent, Scripts scripts) {
        Candidate place = words.place().isOne() ? words.place().one() : new Candidate("", "");
        return new DialogAction.OpenTicket(
                category,
                title(category, scripts),
                words.text(),
                words.text(),
                place.value(),
                place.name(),
                urgent,
                words.today());
    }

    private static List<DialogAction> updates(String ticket, Input.Words words, Scripts scripts) {
        List<DialogAction> updates = new ArrayList<>(List.of(new DialogAction.AddToTicket(ticket, words.text())));
        if (words.place().isOne()) {
            updates.add(new DialogAction.LocateTicket(
                    ticket, words.place().one().value(), words.place().one().name()));
        }
        if (!words.script().isEmpty()) {
            updates.add(new DialogAction.ReplaceCategory(ticket, words.script(), title(words.script(), scripts)));
        }
        if (words.today()) {
            updates.add(new DialogAction.Prioritize(ticket, words.text()));
        }
        return updates;
    }

    private static String title(String category, Scripts scripts) {
        return scripts.named(category).map(Script::title).orElse(category);
    }
}
