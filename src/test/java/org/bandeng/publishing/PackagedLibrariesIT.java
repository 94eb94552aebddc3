package org.bandeng.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.apache.poi.hssf.usermodel.HSSFSheet;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.bandeng.BandengCommand;
import org.bandeng.chinese.FuzzyPinyin;
import org.bandeng.knowledge.reader.PdfSamples;
import org.bandeng.knowledge.reader.ReaderProcess;
import org.bandeng.support.Tags;
import org.bandeng.ui.QrPicture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Some libraries come without their dependencies, which other tests may have by chance. This one uses them as they are packaged. */
@Tag(Tags.JAR)
class PackagedLibrariesIT {

    /** Runs with nothing but the jar's classes. */
    public static final class Uses implements Function<Path, List<String>> {
        @Override
        public List<String> apply(Path workbook) {
            ByteArrayOutputStream console = new ByteArrayOutputStream();
            BandengCommand.run(
                    new PrintStream(console, true, StandardCharsets.UTF_8), "directory", "check", workbook.toString());
            return List.of(
                    console.toString(StandardCharsets.UTF_8),
                    TextMerge.merge("a: 1\nb: 1\nc: 1\n", "a: 2\nb: 1\nc: 1\n", "a: 1\nb: 1\nc: 2\n")
                            .orElseThrow(),
                    TextMerge.merge("a: 1\n", "a: 2\n", "a: 3\n").orElse("conflict"),
                    TextMerge.mergeLists("- a\n", "- a\n- b\n", "- a\n- c\n"),
                    String.valueOf(TextMerge.difference("a\nb\n", "a\nc\n").size()),
                    String.valueOf(QrPicture.of("https://example.org/")),
                    FuzzyPinyin.spell("快递柜") + FuzzyPinyin.of("楼道"));
        }
    }

    @Test
    void readsAChinesePdf() throws Exception {
        assertThat(readInProcess(Path.of("src/test/resources/documents/files/named-font.pdf")))
                .contains("五孔插座");
    }

    @Test
    void findsWhatCoversTextInAPdf(@TempDir Path folder) throws Exception {
        byte[] file = PdfSamples.page(
                "q BOX W n /Blue sh Q 0 0 0 0 k /OC /On BDC TEXT EMC BOX S FIT /Glass Do",
                "/Annots[<</Subtype/Highlight RECT/C[0 0 0]>>]");

        assertThat(readInProcess(Files.write(folder.resolve("a.pdf"), file)))
                .contains("260 yuan")
                .doesNotContain(PdfSamples.NUMBER);
    }

    @Test
    void readsAnOldWordFile() throws Exception {
        assertThat(readInProcess(Path.of("src/test/resources/documents/files/handbook.doc")))
                .contains("2. 房产证；");
    }

    private static String readInProcess(Path file) throws Exception {
        Process reader = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        "target/bandeng.jar",
                        ReaderProcess.class.getName())
                .redirectInput(file.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();

        return new String(reader.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    @SuppressWarnings("unchecked") // The class of another loader can only be cast to a type of the JDK.
    void workbooksMergesAndQrCodesWork(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("places.xls");
        try (HSSFWorkbook workbook = new HSSFWorkbook();
                OutputStream out = Files.newOutputStream(file)) {
            HSSFSheet sheet = workbook.createSheet();
            sheet.createRow(0).createCell(0).setCellValue("小区");
            sheet.getRow(0).createCell(1).setCellValue("楼栋");
            sheet.createRow(1).createCell(0).setCellValue("桂花苑");
            sheet.getRow(1).createCell(1).setCellValue(3);
            workbook.write(out);
        }
        URL[] classes = {
            Path.of("target/bandeng.jar").toUri().toURL(),
            Path.of("target/test-classes").toUri().toURL()
        };

        try (URLClassLoader jar = new URLClassLoader(classes, ClassLoader.getPlatformClassLoader())) {
            List<String> results = ((Function<Path, List<String>>)
                            jar.loadClass(Uses.class.getName()).getConstructor().newInstance())
                    .apply(file);

            assertThat(results.get(0)).contains("桂花苑,3");
            assertThat(results.subList(1, 3)).containsExactly("a: 2\nb: 1\nc: 2\n", "conflict");
            assertThat(results.get(3)).contains("- a", "- b", "- c");
            assertThat(results.get(4)).isEqualTo("1");
            assertThat(results.get(5)).contains("QrPicture");
            assertThat(results.get(6)).isEqualTo("kuaidigui lou dao ");
            assertThat(jar.getResource("llm/examples.jsonl")).isNotNull();
            assertThat(jar.getResource("understanding/turns/matters.jsonl")).isNull();
        }
    }
}
