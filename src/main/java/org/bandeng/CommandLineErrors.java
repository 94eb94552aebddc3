package org.bandeng;

import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.bandeng.studio.DialogCommands;
import org.bandeng.yaml.ClosestName;
import org.bandeng.yaml.ProblemTranslator;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports a wrong command line: the mistake, the name that was probably meant, and how the command is used. */
final class CommandLineErrors implements IParameterExceptionHandler {

    @Override
    public int handleParseException(ParameterException mistake, String[] arguments) {
        CommandLine command = mistake.getCommandLine();
        PrintWriter err = command.getErr();
        if (mistake instanceof UnmatchedArgumentException unknown
                && !unknown.getUnmatched().isEmpty()) {
            err.println(describe(unknown.getUnmatched().get(0), command, List.of(arguments)));
        } else {
            err.println(mistake.getMessage());
        }
        err.println();
        command.usage(err);
        return ExitCode.USAGE;
    }

    private static String describe(String unknown, CommandLine command, List<String> arguments) {
        // The value may be a password.
        String name = unknown.split("=", 2)[0];
        Collection<String> known = name.startsWith("-")
                ? command.getCommandSpec().optionsMap().keySet()
                : command.getSubcommands().keySet();
        String message = ClosestName.ifSimilar(name, known)
                .map(meant -> "\"%s\" is not known; did you mean \"%s\"?".formatted(name, meant))
                .orElseGet(() -> "\"%s\" is not known.".formatted(name));
        boolean forScriptAuthors = command.getCommand() instanceof DialogCommands
                || (command.getParent() != null && command.getParent().getCommand() instanceof DialogCommands);
        return forScriptAuthors && !arguments.contains("--english")
                ? ProblemTranslator.translate(message, Locale.CHINA)
                : message;
    }
}
