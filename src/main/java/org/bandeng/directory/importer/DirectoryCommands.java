package org.bandeng.directory.importer;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import lombok.RequiredArgsConstructor;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** Runs {@code directory check} and {@code directory demo}. Neither needs a server or a database. */
@Command(name = "directory", description = "Checks files of places and people, and writes samples.")
@RequiredArgsConstructor
public final class DirectoryCommands {

    private final PrintStream out;
    private final PrintStream err;

    /** The roles that get tickets. */
    private final Supplier<Set<String>> roles;

    @Command(
            description = {
                "Prints the places and then the people in the files as an import would read them, in the format of the export.",
                "What is left out or assumed goes to standard error. If a file is refused, the exit code is 1."
            })
    int check(@Parameters(paramLabel = "FILE", arity = "1..*", description = "Excel, CSV or text.") List<Path> paths) {
        try {
            DirectoryReader.Result result = DirectoryReader.offline(roles.get(), Map.of())
                    .read(paths.stream().map(NamedFile::read).toList());
            result.reading().warnings().forEach(warning -> print(err, "warning: " + warning + "\n"));
            DirectoryRows rows = result.completeRows();
            print(out, rows.places().isEmpty() ? "" : rows.placesCsv());
            print(out, rows.people().isEmpty() ? "" : rows.peopleCsv());
            return ExitCode.OK;
        } catch (DirectoryMistakesException refused) {
            refused.mistakes().forEach(mistake -> print(err, "error: " + mistake + "\n"));
            return ExitCode.SOFTWARE;
        }
    }

    /** The export is UTF-8. In an ASCII locale, the stream's own encoding would turn every name into question marks. */
    private static void print(PrintStream stream, String text) {
        stream.writeBytes(text.getBytes(StandardCharsets.UTF_8));
        stream.flush();
    }

    @Command(description = "Writes places.csv and people.csv of a made-up town.")
    int demo(@Parameters(paramLabel = "FOLDER", description = "Where to write them.") Path folder) {
        try {
            Files.createDirectories(folder);
            for (NamedFile file : DemoTown.files()) {
                out.println(Files.writeString(folder.resolve(file.name()), file.text()));
            }
            return ExitCode.OK;
        } catch (IOException e) {
            out.println("The files could not be written: " + e.getMessage());
            return ExitCode.SOFTWARE;
        }
    }
}
