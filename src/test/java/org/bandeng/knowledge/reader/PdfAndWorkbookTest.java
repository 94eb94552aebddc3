package org.bandeng.knowledge.reader;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.DeflaterOutputStream;
import org.apache.poi.hssf.usermodel.HSSFSheet;
import org.bandeng.data.ValidationException;
import org.bandeng.spreadsheet.Workbooks;
import org.bandeng.support.Tags;
import org.dhatim.fastexcel.VisibilityState;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Chromium printed one PDF file, and ReportLab and Pillow wrote the others. Their text is model-written. */
@Tag(Tags.SLOW)
class PdfAndWorkbookTest {

    @Test
    void readsParagraphsAndTablesOfAPdf() throws IOException {
        assertThat(DocumentReader.read("a.pdf", file("printed.pdf")).text())
                .contains(
                        "本小区地下车位租金为每月260元，地面车位租金为每月120元，请各位业主在每季度第一个月的15日前到物业服务中心缴纳。\n",
                        "类别：水暖；项目：更换角阀\n",
                        "项目：疏通马桶；收费标准（元） 人工费：80元 拆马桶另加100元；",
                        "类别：电气；项目：LED灯泡；收费标准（元） 材料费：12.5；收费标准（元） 人工费：10；",
                        "项目：配件29号；收费标准（元） 材料费：29\n",
                        "项目：擦玻璃；人工费：50\n",
                        "项目：洗地毯；材料费：20；人工费：80元 超过十平米 另加100元\n",
                        "20元¹")
                .doesNotContain("30元");
    }

    @Test
    void readsAPdfThatOnlyNamesItsFont() throws IOException {
        assertThat(DocumentReader.read("a.pdf", file("named-font.pdf")).text())
                .contains("每月260元", "项目：五孔插座；单位：个；材料费：6");
    }

    @Test
    void saysWhyAPdfCannotBeRead() throws IOException {
        assertRefused("a.pdf", file("scan.pdf"), "document-scan");
        assertRefused("a.pdf", file("password.pdf"), "document-password");
        assertRefused("a.pdf", Arrays.copyOf(file("printed.pdf"), 30_000), "document-damaged");
    }

    @Test
    void aPdfThatUnpacksBeyondTheHeapIsRefused() throws IOException {
        ByteArrayOutputStream pdf = new ByteArrayOutputStream();
        pdf.writeBytes("""
                %PDF-1.4
                1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj
                2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj
                3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 600 800]/Contents 4 0 R>>endobj
                4 0 obj<</Filter/FlateDecode>>stream
                """.getBytes(US_ASCII));
        try (OutputStream content = new DeflaterOutputStream(pdf)) {
            byte[] text = "(".repeat(1_000_000).getBytes(US_ASCII);
            for (int i = 0; i < 120; i++) {
                content.write(text);
            }
        }
        pdf.writeBytes("\nendstream endobj\ntrailer<</Root 1 0 R>>\n%%EOF".getBytes(US_ASCII));

        assertRefused("a.pdf", pdf.toByteArray(), "document-too-complex");
    }

    @Test
    void readsOnlyWhatAWorkbookShows() {
        byte[] file = Workbooks.xlsx(book -> {
            Worksheet sheet =
                    Workbooks.sheet(book, "现行", "项目,进价,业主,租户", "换锁,10,40元,", "换灯,2,5元,8元", "旧项目,1,2元,3元", "空置房物业费");
            sheet.range(1, 2, 1, 3).merge();
            sheet.hideColumn(1);
            sheet.hideRow(3);
            sheet.value(4, 2, 0.7);
            sheet.style(4, 2).format("0%").set();
            Workbooks.sheet(book, "去年", "项目,业主", "换锁,30元").setVisibilityState(VisibilityState.HIDDEN);
        });

        assertThat(DocumentReader.read("a.xlsx", file).text())
                .isEqualTo("项目：换锁；业主：40元；租户：40元\n项目：换灯；业主：5元；租户：8元\n项目：空置房物业费；业主：70%");
    }

    @Test
    void aMergedItemIsNoHeading() {
        byte[] file = Workbooks.xlsx(book -> {
            Worksheet sheet = Workbooks.sheet(book, "维修", "项目,,收费", "更换角阀,,", "疏通马桶,,80元");
            for (int row = 0; row < 3; row++) {
                sheet.range(row, 0, row, 1).merge();
            }
        });

        assertThat(DocumentReader.read("a.xlsx", file).text()).isEqualTo("项目：更换角阀\n项目：疏通马桶；收费：80元");
    }

    @Test
    void aRowWhoseNameIsHiddenTakesNoOther() {
        byte[] file = Workbooks.xlsx(
                book -> Workbooks.sheet(book, "维修", "项目,规格,收费", "换锁,普通,40元", "换灯,小,5元", ",大,9元", ",,12元", "换纱窗,,30元")
                        .hideRow(2));

        assertThat(DocumentReader.read("a.xlsx", file).text()).isEqualTo("项目：换锁；规格：普通；收费：40元\n项目：换纱窗；收费：30元");
    }

    @Test
    void readsAnOldWorkbook() throws IOException {
        byte[] file = Workbooks.xls(book -> {
            HSSFSheet sheet = book.createSheet();
            sheet.createRow(0).createCell(1).setCellValue("项 目");
            sheet.getRow(0).createCell(2).setCellValue("收费\n标准");
            sheet.createRow(1).createCell(1).setCellValue("疏通马桶");
            sheet.getRow(1).createCell(2).setCellValue("80元\n拆马桶另加100元");
            sheet.getRow(1).createCell(3).setCellValue(35);
            sheet.setColumnHidden(3, true);
        });

        assertThat(DocumentReader.read("a.xls", file).text()).isEqualTo("项目：疏通马桶；收费标准：80元 拆马桶另加100元");
    }

    private static byte[] file(String name) throws IOException {
        return Files.readAllBytes(Path.of("src/test/resources/documents/files", name));
    }

    private static void assertRefused(String name, byte[] file, String code) {
        assertThatThrownBy(() -> DocumentReader.read(name, file))
                .isInstanceOfSatisfying(
                        ValidationException.class,
                        refused -> assertThat(refused.code()).isEqualTo(code));
    }
}
