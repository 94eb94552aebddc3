package org.bandeng.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.bandeng.directory.importer.DemoTown;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.springframework.util.FileSystemUtils;

/** A packaged program with its own {@code bin/start}. */
record Build(String name, Path script, Path jar) {

    static final Path FOLDER = Path.of("target", "bench", "webhook").toAbsolutePath();

    static Build ofRelease(Path checkout) {
        return new Build("release", checkout.resolve("bin/start"), checkout.resolve("target/bandeng.jar"));
    }

    /**
     * Starts it on a fresh copy of the demo town, whose staff all have WeChat.
     *
     * @param flags for the JVM; they override those of the script
     */
    RunningBuild start(WeChatStub weChat, int oldTickets, String flags)
            throws IOException, SQLException, InterruptedException {
        Path prepared = FOLDER.resolve("prepared-%x-%d".formatted(checksum(), oldTickets));
        Path folder = FOLDER.resolve(name);
        FileSystemUtils.deleteRecursively(folder);
        if (!Files.exists(prepared)) {
            prepare(folder, weChat, oldTickets);
            Files.move(folder, prepared);
        }
        // PostgreSQL checks the permissions of its folder, which Java's copy would lose.
        Process copy = new ProcessBuilder("cp", "-a", prepared.toString(), folder.toString())
                .inheritIO()
                .start();
        if (copy.waitFor() != 0) {
            throw new IOException(prepared + " cannot be copied");
        }
        return new RunningBuild(this, folder, weChat, flags);
    }

    /** Builds with the same migrations and dialogs share their prepared data. */
    private long checksum() throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .filter(entry -> entry.getName().matches("(db/migration|dialogs)/.*"))
                    .mapToLong(ZipEntry::getCrc)
                    .sum();
        }
    }

    private void prepare(Path folder, WeChatStub weChat, int oldTickets) throws IOException, SQLException {
        System.out.printf("%s: preparing a town with %d tickets, which later runs reuse%n", name, oldTickets);
        unpackDialogs(Files.createDirectories(folder.resolve("dialogs")));
        for (NamedFile file : DemoTown.files()) {
            Files.write(folder.resolve(file.name()), file.bytes());
        }
        try (RunningBuild program =
                        new RunningBuild(this, folder, weChat, "", "--bandeng.community.import=places.csv,people.csv");
                Connection database = program.openDatabase();
                Statement statement = database.createStatement()) {
            statement.execute("""
                    with linked as (insert into resident (open_id, account) select 'oStaff' || id, '' from staff returning *)
                    update staff set resident_id = linked.id from linked where open_id = 'oStaff' || staff.id""");
            if (oldTickets > 0) {
                GeneratedTickets.fill(database, oldTickets);
            }
        }
    }

    /** Gives the notices template IDs, without which staff get no pushes. */
    private void unpackDialogs(Path folder) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                if (entry.getName().matches("dialogs/.*\\.yaml")) {
                    String text = new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
                    Files.writeString(
                            folder.resolve(Path.of(entry.getName()).getFileName()),
                            text.replace("template: sandbox-", "template: TEMPLATE_"));
                }
            }
        }
    }
}
