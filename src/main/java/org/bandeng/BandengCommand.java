package org.bandeng;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import org.bandeng.dialog.yaml.DialogFileStore;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.directory.importer.DirectoryCommands;
import org.bandeng.directory.importer.DirectoryMistakesException;
import org.bandeng.ops.AccountCommands;
import org.bandeng.ops.SettingArguments;
import org.bandeng.ops.Startup;
import org.bandeng.ops.backup.BackupCommands;
import org.bandeng.ops.backup.RollbackCommand;
import org.bandeng.studio.DialogCommands;
import org.bandeng.studio.evaluation.EvalCommand;
import org.bandeng.ticket.routing.RoutingFeatureFile;
import org.bandeng.ticket.routing.RoutingFile;
import org.bandeng.yaml.ProblemsException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The command line of the jar. Without a subcommand, it starts the server. */
@Command(
        name = "bandeng",
        customSynopsis = {
            "java -jar bandeng.jar [--SETTING=VALUE...]",
            "       java -jar bandeng.jar COMMAND [ARGUMENT...]"
        },
        description = {
            "The back end of a community's WeChat official account.",
            "Without a command, it starts the server; until an official account is set, as a sandbox with a simulated phone."
        },
        footer = {
            "",
            "Settings look like --server.port=8081 or --bandeng.data-dir=/var/lib/bandeng.",
            "\"COMMAND --help\" explains a command."
        })
public final class BandengCommand implements Callable<Integer> {

    private static final int HELP_WIDTH = 100;

    private final Startup startup = new Startup(BandengApplication.class, BandengApplication::prepare);

    @Mixin
    private final SettingArguments settings = new SettingArguments();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Shows this help.")
    boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Shows the version.")
    boolean version;

    private boolean serving;

    private BandengCommand() {}

    /**
     * Runs a command line.
     *
     * @return the exit code; empty if the server has started and keeps running
     */
    public static OptionalInt run(PrintStream out, String... arguments) {
        BandengCommand root = new BandengCommand();
        int exitCode = root.commandLine(out).execute(commandFirst(arguments));
        return root.serving ? OptionalInt.empty() : OptionalInt.of(exitCode);
    }

    /** Returns the tree of all commands. */
    static CommandLine commands() {
        return new BandengCommand().commandLine(System.out);
    }

    @Override
    public Integer call() {
        startup.start(settings.toList());
        serving = true;
        return ExitCode.OK;
    }

    private CommandLine commandLine(PrintStream out) {
        CommandLine line = new CommandLine(this)
                .addSubcommand(new BackupCommands.BackupCommand(out))
                .addSubcommand(new BackupCommands.RestoreCommand(out))
                .addSubcommand(new RollbackCommand(out))
                .addSubcommand(new DialogCommands(out))
                .addSubcommand(new DirectoryCommands(out, System.err, BandengCommand::routedRoles))
                .addSubcommand(new EvalCommand(out))
                .addSubcommand(new AccountCommands.MenuCommands(startup, out))
                .addSubcommand(new AccountCommands.QrCommands(startup, out));
        line.getCommandSpec().version("Bandeng " + implementationVersion() + commit());
        PrintWriter writer = new PrintWriter(out, true, out.charset());
        return line.setOut(writer)
                .setErr(writer)
                .setUsageHelpWidth(HELP_WIDTH)
                .setExpandAtFiles(false)
                .setOverwrittenOptionsAllowed(true)
                .setParameterExceptionHandler(new CommandLineErrors())
                .setExecutionExceptionHandler((failure, command, parsed) -> exitCodeOf(failure, out));
    }

    /** Reads the roles from the routing in ./dialogs, or else from the shipped one. Its problems are for "dialogs check". */
    private static Set<String> routedRoles() {
        Path folder = Path.of("dialogs");
        String name = new RoutingFeatureFile().name();
        String text = DialogFileStore.names(folder).contains(name)
                ? DialogFileStore.texts(folder).getOrDefault(name, "")
                : DialogFiles.shippedText(name);
        return RoutingFile.read(name, text, List.of(), new ArrayList<>()).roles();
    }

    private static String implementationVersion() {
        return Objects.requireNonNullElse(
                BandengCommand.class.getPackage().getImplementationVersion(), "(not packaged)");
    }

    /** Returns an empty string for a build outside a git checkout. */
    private static String commit() {
        try (InputStream file = BandengCommand.class.getResourceAsStream("commit.txt")) {
            String commit = file == null ? "" : new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
            return commit.isEmpty() ? "" : "+" + commit;
        } catch (IOException e) {
            throw new UncheckedIOException("The packaged commit.txt cannot be read", e);
        }
    }

    /** A command's options may stand before its name, but picocli would give those to the top-level command. */
    private static String[] commandFirst(String... arguments) {
        List<String> command = new ArrayList<>();
        List<String> moved = new ArrayList<>();
        for (String argument : arguments) {
            boolean movable = argument.startsWith("-") && (command.isEmpty() || argument.contains("="));
            (movable ? moved : command).add(argument);
        }
        command.addAll(moved);
        return command.toArray(String[]::new);
    }

    private static int exitCodeOf(Exception failure, PrintStream out) throws Exception {
        if (failure instanceof Startup.FailedException reported) {
            return reported.exitCode();
        }
        if (failure instanceof UncheckedIOException unreadable) {
            out.println("That did not work: %s (%s)".formatted(unreadable.getMessage(), unreadable.getCause()));
        } else if (failure instanceof ProblemsException || failure instanceof DirectoryMistakesException) {
            out.println("That did not work: " + failure.getMessage());
        } else {
            throw failure;
        }
        return ExitCode.SOFTWARE;
    }
}
