package org.bandeng.conversation.command;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.bandeng.conversation.MessageContext;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.reading.ExactCommands;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The commands that the features have registered. */
@Component
public class FeatureCommands {

    /** Features are asked by their {@code @Order}, and then by name, however Spring has found them. */
    private static final Comparator<Object> IN_ORDER = AnnotationAwareOrderComparator.INSTANCE.thenComparing(
            feature -> feature.getClass().getName());

    private final List<ChatCommand> commands;
    private final List<CommandAlias> aliases;

    public FeatureCommands(List<ChatFeature> features, List<CommandAlias> aliases) {
        this.commands = features.stream()
                .sorted(IN_ORDER)
                .flatMap(feature -> feature.commands().stream())
                .toList();
        this.aliases = aliases.stream().sorted(IN_ORDER).toList();
    }

    /** Returns the commands of a name. Several features may offer one, and the first that replies wins. */
    List<ChatCommand> named(String name) {
        return commands.stream().filter(command -> command.name().equals(name)).toList();
    }

    /** Returns the exact commands in a message: codes, numbers, findings of visits and the wordings of the first release. */
    public Mono<List<Command>> recognize(Message message, MessageContext context) {
        if (message.tap().contains(":")) {
            return byAlias(alias -> alias.ofTap(message.tap(), context)).collectList();
        }
        Flux<Command> exact = Flux.fromIterable(commands)
                .filter(command -> !command.hasFlag(ChatCommand.Flag.STAFF)
                        || context.subjects().staff())
                .concatMap(command -> Mono.justOrEmpty(command.read(message.text())
                        .filter(words -> command.hasFlag(ChatCommand.Flag.URGENT)
                                || message.alarm().isEmpty())
                        .map(words -> new GeneralCommand.Feature(
                                command.name(), GeneralCommand.Feature.Trigger.EXACT, words))));
        List<String> lists = context.release().notices().listsOf(message.text());
        Flux<Command> byPhrase = Flux.fromIterable(commands)
                .map(ChatCommand::name)
                .distinct()
                .filter(lists::contains)
                .map(name -> new GeneralCommand.Feature(name, GeneralCommand.Feature.Trigger.PHRASE, message.text()));
        return exact.concatWith(byPhrase)
                .concatWith(byAlias(alias -> alias.ofText(message.written(), context))
                        .filter(command -> message.alarm().isEmpty() || onlyNamesItsSubject(command, message)))
                .collectList();
    }

    /** The first release numbered from 101 on, so 报名 119 and 接班 120 are no calls for help. */
    private static boolean onlyNamesItsSubject(Command command, Message message) {
        return message.text().matches("\\D{2,6}[0-9]{3}(?: [1-9])?")
                && command instanceof GeneralCommand.Feature feature
                && (feature.words() + feature.comment()).chars().noneMatch(Character::isLetter);
    }

    /** Returns the commands that a scanned code may stand for. */
    Flux<Command> ofScan(String scene) {
        return Mono.justOrEmpty(ExactCommands.ofId(scene, GeneralCommand.Feature.Trigger.SCAN))
                .concatWith(byAlias(alias -> alias.ofScan(scene)));
    }

    private Flux<Command> byAlias(Function<CommandAlias, Mono<CommandAlias.Call>> lookUp) {
        return Flux.fromIterable(aliases)
                .concatMap(lookUp)
                .take(1)
                .map(call -> new GeneralCommand.Feature(
                        call.command(),
                        GeneralCommand.Feature.Trigger.ALIAS,
                        call.arguments().number(),
                        call.arguments().words(),
                        call.arguments().comment(),
                        call.otherwise()));
    }
}
