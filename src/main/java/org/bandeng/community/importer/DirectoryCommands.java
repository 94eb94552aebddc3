package org.bandeng.community.importer;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.importer.DirectoryImportService.NamedFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** Runs {@code directory demo FOLDER} without starting a server. */
@Command(name = "directory", description = "Writes sample files of places and people.")
@RequiredArgsConstructor
public final class DirectoryCommands {

    private final PrintStream out;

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
