package org.bandeng.knowledge.reader;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.bandeng.knowledge.reader.DocumentText.Warning;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What was filled in stands in its blank, and is named if it is in doubt. DRAWN shows 350, above the line. */
class FilledPdfTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Widget/FT/Tx/V(350) DRAWN                   | Fee 350 yuan     | ''
            Widget/Parent<</FT/Tx/V(350)>> DRAWN        | Fee 350 yuan     | ''
            Widget/FT/Tx/V(400) DRAWN                   | Fee 350 yuan     | 400
            Widget/FT/Tx/V(400)                         | Fee 400 yuan     | 400
            Widget/FT/Tx/V<FEFF4E09767E>                | Fee三百yuan       | 三百
            Widget/FT/Ch/V(b)/Opt[[(a)(10)][(b)(20)]]   | Fee 20 yuan      | 20
            Widget/FT/Btn/AS/Yes                        | Fee☑yuan         | ☑
            Widget/FT/Btn/AS/Off/Parent<</V/Other>>     | Fee☐yuan         | ☐
            FreeText/Contents(350) DRAWN                | Fee 350 yuan     | 350
            FreeText/Contents<FEFF4E09767E>             | Fee三百yuan       | 三百
            Stamp DRAWN                                 | Fee _____ yuan   | 350
            Widget/FT/Tx                                | Fee _____ yuan   | ''
            Widget/FT/Tx/V(350)/F 2 DRAWN               | Fee _____ yuan   | ''
            Widget/FT/Tx/V(secret)/Ff 8192              | Fee _____ yuan   | ''
            """)
    void aValueStandsInItsBlank(String annotation, String line, String doubt) {
        DocumentText read = read(form(annotation));

        assertThat(read.text()).endsWith("\n" + line);
        assertThat(read.warnings().stream().map(Warning::words).collect(Collectors.joining("|")))
                .isEqualTo(doubt);
    }

    @ParameterizedTest
    @CsvSource({"DRAWN", "''"})
    void aRedactedValueStaysHidden(String drawing) {
        String file = form("Widget/FT/Tx/V(350) " + drawing)
                .replace("/Annots[", "/Annots[<</Subtype/Redact/Rect[122 590 160 630]>>");

        assertThat(read(file).text()).doesNotContain("350");
    }

    @Test
    void anXfaFormMustBeChecked() {
        String file = form("Widget").replace("/Catalog", "/Catalog/AcroForm<</Fields[]/XFA 7 0 R>>");

        assertThat(read(file).warnings()).containsExactly(Warning.FORM);
    }

    private static String form(String annotation) {
        byte[] page = PdfSamples.page(
                "BT 100 600 Td (Fee _____ yuan) Tj ET",
                "/Annots[<</Rect[124 598 157 622]/Subtype/" + annotation + ">>]");
        return new String(page, US_ASCII).replace("DRAWN", "/AP<</N 12 0 R>>").replace("trailer", """
                12 0 obj<</Subtype/Form/BBox[0 0 33 24]>>stream
                BT /F 10 Tf 2 10 Td (350) Tj ET
                endstream endobj
                trailer""");
    }

    private static DocumentText read(String file) {
        return PdfFile.of(file.getBytes(US_ASCII));
    }
}
