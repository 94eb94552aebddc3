package org.bandeng.ops;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The arguments of a command that are meant for Spring, such as {@code --server.port=8081}. A picocli mixin. */
@Command
public final class SettingArguments {

    /** The property that tells the application that it only runs a command. */
    static final String COMMAND = "bandeng.command";

    /** Without a value, only a dotted name or one of Spring's switches is a setting. Anything else is a mistyped option. */
    private static final Pattern SETTING = Pattern.compile("--([^=]+=.*|[^=]+\\.[^=]+|debug|trace)", Pattern.DOTALL);

    private @Nullable CommandSpec command;

    @Spec(Spec.Target.MIXEE)
    void mixInto(CommandSpec command) {
        this.command = command;
        command.parser().unmatchedArgumentsAllowed(true);
    }

    /**
     * Returns the settings.
     *
     * @throws UnmatchedArgumentException if an argument is neither the command's nor a setting
     */
    public List<String> toList() {
        CommandLine line = Objects.requireNonNull(command).commandLine();
        List<String> unmatched = line.getUnmatchedArguments();
        List<String> unknown =
                unmatched.stream().filter(SETTING.asMatchPredicate().negate()).toList();
        if (!unknown.isEmpty()) {
            throw new UnmatchedArgumentException(line, unknown);
        }
        return List.copyOf(unmatched);
    }

    /** Returns the settings for a command. It takes a free local port, because a server may run with the same settings. */
    public List<String> forCommand(String name) {
        return Stream.concat(
                        toList().stream()
                                .filter(each ->
                                        !each.startsWith("--server.port=") && !each.startsWith("--server.address=")),
                        Stream.of("--" + COMMAND + "=" + name, "--server.port=0", "--server.address=127.0.0.1"))
                .toList();
    }
}
