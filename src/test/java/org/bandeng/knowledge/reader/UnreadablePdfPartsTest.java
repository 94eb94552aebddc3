package org.bandeng.knowledge.reader;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.bandeng.knowledge.reader.DocumentText.Warning;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What cannot be read of a PDF file is named, and the rest is read. */
@Tag(Tags.SLOW)
class UnreadablePdfPartsTest {

    private static final String COMPOSITE =
            "<</Type/Font/Subtype/Type0/BaseFont/X/Encoding/%s/DescendantFonts[<</Type/Font"
                    + "/Subtype/CIDFontType2/BaseFont/X/CIDSystemInfo<</Registry(Adobe)/Ordering(Identity)/Supplement 0>>>>]>>";

    static Stream<Arguments> unknownFonts() {
        return Stream.of(
                Arguments.of(COMPOSITE.formatted("Unknown-H"), "0036"),
                Arguments.of(COMPOSITE.formatted("Identity-H"), "0036"),
                Arguments.of("<</Type/Font/Subtype/Type0/BaseFont/X/Encoding/Identity-H>>", "0036"),
                Arguments.of("<</Type/Font/Subtype/Type1/BaseFont/X/Encoding<</Differences[54/g2]>>>>", "36"),
                Arguments.of("<</Type/Font/Subtype/TrueType/BaseFont/Wingdings>>", "36"),
                Arguments.of("null", "36"));
    }

    @ParameterizedTest
    @MethodSource("unknownFonts")
    void namesASignInAnUnknownFont(String font, String code) {
        DocumentText read = withFont(font, "(A key costs 2) Tj /G 12 Tf <" + code + "> Tj /F 12 Tf (0 yuan.) Tj");

        assertThat(read.text()).contains("260 yuan a month").containsPattern("A key costs 2□+0 yuan");
        assertThat(read.warnings())
                .singleElement()
                .matches(each -> each.code().equals("page-signs")
                        && each.page() == 1
                        && each.words().contains("2□"));
    }

    @Test
    void aBulletOfWordIsKnown() {
        DocumentText read =
                withFont("<</Type/Font/Subtype/TrueType/BaseFont/Wingdings>>", "/G 12 Tf (l) Tj /F 12 Tf (Keys) Tj");

        assertThat(read.text()).endsWith("•Keys");
        assertThat(read.warnings()).isEmpty();
    }

    @Test
    void namesThePagesWithoutText() throws IOException {
        byte[] scan = Files.readAllBytes(Path.of("src/test/resources/documents/files/scan.pdf"));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (PDDocument text = Loader.loadPDF(PdfSamples.page("", ""));
                PDDocument scanned = Loader.loadPDF(scan)) {
            text.importPage(scanned.getPage(0));
            text.importPage(scanned.getPage(0));
            text.addPage(new PDPage());
            text.importPage(scanned.getPage(0));
            text.save(file);
        }

        assertThat(DocumentReader.read("a.pdf", file.toByteArray()))
                .isEqualTo(new DocumentText(
                        "A parking bay costs 260 yuan a month.",
                        List.of(new Warning("no-text", 2, "2–3"), new Warning("no-text", 5, "5"))));
    }

    private static DocumentText withFont(String font, String line) {
        String page = new String(PdfSamples.page("BT 100 600 Td " + line + " ET", ""), US_ASCII);
        return PdfFile.of(page.replace("/Font<</F", "/Font<</G " + font + "/F").getBytes(US_ASCII));
    }
}
