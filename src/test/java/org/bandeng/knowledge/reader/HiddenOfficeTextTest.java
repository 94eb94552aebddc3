package org.bandeng.knowledge.reader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.poi.hssf.usermodel.HSSFCell;
import org.apache.poi.hssf.usermodel.HSSFFont;
import org.apache.poi.hssf.usermodel.HSSFRichTextString;
import org.apache.poi.hssf.usermodel.HSSFSheet;
import org.apache.poi.ss.usermodel.IndexedColors;
import org.bandeng.knowledge.reader.DocumentText.Warning;
import org.bandeng.spreadsheet.Workbooks;
import org.bandeng.support.Tags;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tags.SLOW)
class HiddenOfficeTextTest {

    private static final String STYLES = """
            <w:styles><w:style w:styleId="secret"><w:rPr><w:vanish/></w:rPr></w:style>
            <w:style w:styleId="derived"><w:basedOn w:val="secret"/></w:style>
            <w:style w:styleId="clear"><w:rPr><w14:textFill><w14:noFill/></w14:textFill></w:rPr></w:style>
            <w:style w:styleId="banner"><w:pPr><w:shd w:fill="003366"/></w:pPr></w:style></w:styles>""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                         | <w:color w:val="FFFFFF"/>                         | 电话××。  | 0
            ''                         | <w:highlight w:val="black"/>                      | 电话××。  | 0
            ''                         | <w:color w:val="FF0000"/><w:shd w:fill="FF0000"/> | 电话××。  | 0
            ''                         | <w:sz w:val="2"/>                                 | 电话××。  | 0
            ''                         | <w:rStyle w:val="derived"/>                       | 电话。    | 0
            ''                         | <w:rStyle w:val="secret"/><w:vanish w:val="0"/>   | 电话138。 | 0
            ''                         | <w:highlight w:val="yellow"/>                     | 电话138。 | 0
            <w:pStyle w:val="banner"/> | <w:color w:val="FFFFFF"/>                         | 电话138。 | 0
            ''                         | <w:shd w:fill="000000"/>                          | 电话138。 | 1
            ''                         | <w:rStyle w:val="clear"/>                         | 电话138。 | 1
            """)
    void readsWhatWordShows(String paragraph, String run, String text, int warnings) throws IOException {
        DocumentText read = word("""
                <w:p><w:pPr>%s</w:pPr><w:r><w:t>电话</w:t></w:r>
                <w:r><w:rPr>%s</w:rPr><w:t>138</w:t></w:r><w:r><w:t>。</w:t></w:r></w:p>""".formatted(paragraph, run));

        assertThat(read.text()).isEqualTo(text);
        assertThat(read.warnings()).hasSize(warnings);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "100000, 1"})
    void warnsOfATransparentFill(int alpha, int warnings) throws IOException {
        DocumentText read = word("""
                <w:p><w:r><w:rPr><w14:textFill><w14:solidFill><w14:srgbClr w14:val="000000"><w14:alpha w14:val="%d"/>
                </w14:srgbClr></w14:solidFill></w14:textFill></w:rPr><w:t>138</w:t></w:r></w:p>""".formatted(alpha));

        assertThat(read.warnings()).hasSize(warnings);
    }

    @ParameterizedTest
    @CsvSource({"exact, 300, 3000, 1", "exact, 600, 3000, 0", "exact, 600, 800, 1", "atLeast, 300, 3000, 0"})
    void warnsOfARowThatCutsTextOff(String rule, int height, int width, int warnings) throws IOException {
        DocumentText read = word("""
                <w:tbl><w:tr><w:trPr><w:trHeight w:hRule="%s" w:val="%d"/></w:trPr>
                <w:tc><w:tcPr><w:tcW w:type="dxa" w:w="%d"/></w:tcPr><w:p><w:r><w:t>换锁</w:t></w:r></w:p>
                <w:p><w:r><w:t>内部进价每把十元</w:t></w:r></w:p></w:tc></w:tr></w:tbl>""".formatted(rule, height, width));

        assertThat(read.warnings()).hasSize(warnings).allMatch(Warning.about("内部进价每把十元")::equals);
    }

    @Test
    void warnsOfABoxButNotOfALine() throws IOException {
        String shape = "<w:p><w:r><w:t>电话</w:t><wp:anchor><a:prstGeom prst='%s'/></wp:anchor></w:r></w:p>";

        assertThat(word(shape.formatted("rect")).warnings()).containsExactly(Warning.SHAPES);
        assertThat(word(shape.formatted("line")).warnings()).isEmpty();
    }

    @Test
    void leavesOutCellsThatFormattingHides() {
        byte[] file = Workbooks.xlsx(book -> {
            Worksheet sheet = Workbooks.sheet(book, "表", "项目,收费", "换锁,1元", "换灯,2元", "换窗,3元", "换门,4元", "换阀,", "内部,6元");
            sheet.range(0, 0, 0, 1)
                    .style()
                    .fontColor("FFFFFF")
                    .fillColor("003366")
                    .set();
            sheet.style(2, 1).fillColor("000000").set();
            sheet.style(3, 1).format(";;;").set();
            sheet.style(4, 1).fontColor("FFFFFF").set();
            sheet.range(4, 1, 5, 1).merge();
            sheet.style(6, 0).fillColor("000000").set();
        });

        assertThat(DocumentReader.read("a.xlsx", file))
                .isEqualTo(new DocumentText("项目：换锁；收费：1元\n项目：换灯\n项目：换窗\n项目：换门\n项目：换阀\n项目：××；收费：6元", List.of()));
    }

    @Test
    void warnsOfAPartlyWhiteCell() throws IOException {
        byte[] file = Workbooks.xls(book -> {
            HSSFFont white = book.createFont();
            white.setColor(IndexedColors.WHITE.getIndex());
            HSSFRichTextString partly = new HSSFRichTextString("换锁40元，进价10元");
            partly.applyFont(5, 11, white);
            HSSFSheet sheet = book.createSheet();
            sheet.createRow(0).createCell(0).setCellValue(partly);
            HSSFCell wholly = sheet.createRow(1).createCell(0);
            wholly.setCellValue("内部价20元");
            wholly.setCellStyle(book.createCellStyle());
            wholly.getCellStyle().setFont(white);
        });

        assertThat(DocumentReader.read("a.xls", file))
                .isEqualTo(new DocumentText("换锁40元，进价10元", List.of(Warning.about("换锁40元，进价10元"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.html", "a.doc", "a.xls"})
    void warnsOfAWebPageWithStyles(String name) {
        String page = "<table><tr><td>电话<td %s>138</table>";

        assertThat(DocumentReader.read(
                                name, page.formatted("style='color:#fff'").getBytes(UTF_8))
                        .warnings())
                .containsExactly(Warning.STYLES);
        assertThat(DocumentReader.read(name, page.formatted("").getBytes(UTF_8)).warnings())
                .isEmpty();
    }

    private static DocumentText word(String body) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(file)) {
            zip.putNextEntry(new ZipEntry("word/document.xml"));
            zip.write(("<w:document><w:body>" + body + "</w:body></w:document>").getBytes(UTF_8));
            zip.putNextEntry(new ZipEntry("word/styles.xml"));
            zip.write(STYLES.getBytes(UTF_8));
        }
        return DocumentReader.read("a.docx", file.toByteArray());
    }
}
