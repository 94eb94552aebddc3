package org.bandeng.knowledge.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.FoundAnswer;
import org.bandeng.knowledge.reader.DocumentReader;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.nlu.passage.PassageIndex;
import org.bandeng.nlu.passage.Passages;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures the quotations without a language model, on model-written documents and questions (docs/measurements.md). */
class QuotationScoresTest {

    @ParameterizedTest
    @CsvSource({"tuning, 55, 0", "fresh, 44, 0"})
    void quotesRightlyOrNotAtAll(String set, int leastRight, int mostWrong) throws IOException {
        Path folder = Path.of("src/test/resources/documents", set);
        PassageIndex index = index(folder);
        List<String[]> rows = Files.readAllLines(folder.resolve("questions.tsv")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("\t", -1))
                .toList();
        List<String> right = new ArrayList<>();
        List<String> wrong = new ArrayList<>();
        List<String> missed = new ArrayList<>();
        for (String[] row : rows) {
            Optional<String> quoted =
                    DocumentAnswers.quotation(index, enquiry(row)).map(FoundAnswer::text);
            boolean answerable = !row[3].equals("-");
            if (quoted.isPresent()) {
                (answerable && quoted.get().contains(row[3]) ? right : wrong)
                        .add(row[1] + " " + row[2] + " (" + row[3] + "): " + quoted.get());
            } else if (answerable) {
                missed.add(row[1] + " " + row[2]);
            }
        }
        long answerable = rows.stream().filter(row -> !row[3].equals("-")).count();
        System.out.printf(
                "%s: %d answerable, %d not; %d right, %d wrong%nwrong: %s%nmissed: %s%n",
                set, answerable, rows.size() - answerable, right.size(), wrong.size(), wrong, missed);

        assertThat(right).hasSizeGreaterThanOrEqualTo(leastRight);
        assertThat(wrong).hasSizeLessThanOrEqualTo(mostWrong);
    }

    private static Enquiry enquiry(String[] row) {
        return row[0].equals("ask") || row[0].equals("more")
                ? new Enquiry(row[2], row[1], null)
                : new Enquiry(row[2], "", new Enquiry.AboutTicket(row[0], row[1], Map.of()));
    }

    private static PassageIndex index(Path folder) throws IOException {
        List<Passage> passages = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".txt"))
                    .sorted()
                    .toList()) {
                // The first line is the title.
                String[] parts = Files.readString(file).split("\n", 2);
                passages.addAll(Passages.of(parts[0], DocumentReader.read(parts[1])));
            }
        }
        return new PassageIndex(passages);
    }
}
