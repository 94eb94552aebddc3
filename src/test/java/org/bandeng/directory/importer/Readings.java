package org.bandeng.directory.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;

/** Reads files against a stored directory that is itself given as files. In the texts, ¶ ends a line. */
final class Readings {

    static final Set<String> ROLES = new LinkedHashSet<>(List.of("红管家", "物业维修"));

    private Readings() {}

    static DirectoryReader.Result read(String text) {
        return read(text.replace('¶', '\n').getBytes(UTF_8), Map.of());
    }

    /** The demo community 幸福里 and its people are stored. */
    static DirectoryReader.Result read(byte[] bytes, Map<String, String> answers) {
        DirectoryRows stored = DirectoryReader.offline(ROLES, Map.of())
                .read(List.of(NamedFile.packaged("demo.csv"), NamedFile.packaged("demo-people.csv")))
                .completeRows();
        return new DirectoryReader(FileDirectory.demo(), stored, ROLES, answers)
                .read(List.of(new NamedFile("表.csv", bytes)));
    }

    /** Reads a text again after its first question was answered. */
    static DirectoryReader.Result answered(String text, String answer) {
        String id = read(text).reading().questions().get(0).id();
        return read(text.replace('¶', '\n').getBytes(UTF_8), Map.of(id, answer));
    }

    /** Returns the places and then the people, without the commas at the end of a row. */
    static String rows(DirectoryReader.Result result) {
        DirectoryRows rows = result.completeRows();
        return Stream.concat(
                        rows.placesCsv().lines().skip(1),
                        rows.peopleCsv().lines().skip(1))
                .map(line -> line.replaceFirst(",+$", ""))
                .collect(Collectors.joining("¶"));
    }

    static String warnings(DirectoryReader.Result result) {
        return String.join("\n", result.reading().warnings());
    }
}
