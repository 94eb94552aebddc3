package org.bandeng.knowledge.reader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.knowledge.reader.PdfSamples.NUMBER;

import java.util.List;
import java.util.Objects;
import org.bandeng.knowledge.reader.DocumentText.Warning;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tags.SLOW)
class HiddenPdfTextTest {

    private static final String PRICE = "A parking bay costs 260 yuan a month.";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            black box          | TEXT BOX f |
            white box          | TEXT 1 g BOX f |
            red box with edge  | TEXT 1 0 0 rg BOX B |
            red square         | TEXT 1 0 0 rg 90 560 100 100 re f |
            sloppy box         | TEXT 98 597 92 10 re f |
            curved blot        | TEXT 80 604 m 80 630 200 630 200 604 c 200 580 80 580 80 604 c f |
            thick line         | TEXT 14 w 98 604 m 190 606 l S |
            marker five times  | TEXT /Half gs BOX f BOX f BOX f BOX f BOX f |
            picture            | TEXT FIT /Black Do |
            unreadable picture | TEXT FIT /Jpeg2000 Do |
            inline stencil     | TEXT FIT BI /W 1 /H 1 /IM true /F /AHx ID 00> EI |
            gradient           | TEXT BOX W n /Blue sh |
            form               | TEXT /Form Do |
            group              | TEXT /Group Do |
            stamp              | TEXT 2 0 0 2 0 0 cm /Clear gs | /Annots[<</Subtype/Stamp RECT/AP<</N 7 0 R>>>>]
            square annotation  | TEXT | /Annots[<</Subtype/Square RECT/IC[0 0 0]>>]
            ink annotation     | TEXT | /Annots[<</Subtype/Ink RECT/C[0 0 1]/BS<</W 14>>/InkList[[98 604 190 604]]>>]
            black highlight    | TEXT | /Annots[<</Subtype/Highlight RECT/C[0 0 0]>>]
            struck out         | TEXT | /Annots[<</Subtype/StrikeOut RECT/C[1 0 0]>>]
            redaction mark     | TEXT | /Annots[<</Subtype/Redact RECT>>]
            black on black     | BOX f TEXT |
            on a black picture | q FIT /Black Do Q TEXT |
            white              | 1 g TEXT |
            white in CMYK      | 0 0 0 0 k TEXT |
            nearly white       | 0.97 g TEXT |
            transparent        | /Clear gs TEXT |
            invisible          | 3 Tr TEXT |
            cropped            | TEXT | /CropBox[0 650 600 800]
            off the page       | 1 0 0 1 600 0 cm TEXT |
            clipped            | 0 0 50 50 re W n TEXT |
            hidden layer       | /OC /Off BDC /Span /Missing BDC EMC TEXT EMC |
            one of two layers  | /OC /Both BDC TEXT EMC |
            negated layer      | /OC /Not BDC TEXT EMC |
            tiny               | /F 1 Tf TEXT |
            squeezed           | 1 Tz TEXT |
            rotated page       | TEXT BOX f | /Rotate 90
            """)
    void leavesOutWhatNobodySees(String name, String content, String entries) {
        assertThat(read(content, entries)).as(name).isEqualTo(new DocumentText(PRICE, List.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shading            | 0.8 g BOX f 0 g TEXT |
            dark header        | BOX f 1 g TEXT |
            white on a line    | 14 w 98 604 m 190 604 l S 1 g TEXT |
            white on a picture | q FIT /Black Do Q 1 g TEXT |
            white on gradient  | q BOX W n /Blue sh Q 1 g TEXT |
            outlined           | 1 g 2 Tr TEXT |
            white shadow first | 1 g TEXT 0 g TEXT |
            frame              | TEXT BOX 90 590 110 30 re f* |
            marker             | TEXT /Multiply gs 1 1 0 rg BOX f |
            translucent group  | TEXT /Half gs /Group Do |
            clear picture      | TEXT FIT /Glass Do |
            ring of a seal     | TEXT 1 0 0 RG 3 w 120 604 m 120 680 230 680 230 604 c 230 530 120 530 120 604 c S |
            slanted watermark  | TEXT BT /F 60 Tf 0.7 0.7 -0.7 0.7 100 560 Tm (DRAFT) Tj ET |
            level watermark    | TEXT 0.8 g BT /F 60 Tf 90 590 Td (DRAFT) Tj ET |
            highlight          | TEXT | /Annots[<</Subtype/Highlight RECT/C[1 1 0]>>]
            link               | TEXT | /Annots[<</Subtype/Link RECT>>]
            hidden annotation  | TEXT | /Annots[<</Subtype/Square RECT/IC[0 0 0]/F 2>>]
            box on hidden layer| /OC /On BDC TEXT EMC /OC /Off BDC BOX f EMC |
            clipped box        | TEXT 0 0 50 50 re W n BOX f |
            correction on top  | BT 100 600 Td (9999999999999) Tj ET 1 g BOX f 0 g TEXT |
            rotated page       | TEXT | /Rotate 270
            upside down        | TEXT | /Rotate 180
            """)
    void readsAnOrdinaryPageWhole(String name, String content, String entries) {
        assertThat(read(content, entries)).as(name).isEqualTo(new DocumentText(PRICE + "\n" + NUMBER, List.of()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TEXT 98 597 92 8 re f",
                "0.85 g TEXT",
                "/F 3 Tf TEXT",
                "TEXT /Masked gs BOX f",
                "q FIT /Jpeg2000 Do Q TEXT",
                "7 Tr TEXT BOX f",
                "TEXT 1 0 0 rg 80 604 m 140 664 l 200 604 l 140 544 l f"
            })
    void namesTheWordsInDoubt(String content) {
        assertThat(read(content, ""))
                .isEqualTo(new DocumentText(PRICE + "\n" + NUMBER, List.of(new Warning("page-words", 1, NUMBER))));
    }

    @Test
    void warnsOfUprightTextBesideLongerTurnedText() {
        String turned = "BT /F 12 Tf 0 1 -1 0 500 50 Tm (%s) Tj ET".formatted("Locks cost 40 yuan. ".repeat(3));

        assertThat(read(turned, "").warnings()).containsExactly(new Warning("page-turned", 1, PRICE));
    }

    @Test
    void warnsOfRecognizedTextBehindAScan() {
        assertThat(read("q 600 0 0 650 0 0 cm /Black Do Q 3 Tr TEXT", ""))
                .isEqualTo(new DocumentText(PRICE, List.of(new Warning("page", 1, ""))));
    }

    @Test
    void digitsAroundABoxAreNotJoined() {
        assertThat(read("TEXT 120 597 26.7 15 re B", "").text()).endsWith("\n138××8000");
    }

    private static DocumentText read(String content, String entries) {
        return PdfFile.of(PdfSamples.page(content, Objects.requireNonNullElse(entries, "")));
    }
}
