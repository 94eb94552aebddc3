package org.bandeng.knowledge.reader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.bandeng.data.ValidationException;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.nlu.passage.Passages;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentReaderTest {

    private static final String ROWS = "项目：换锁；收费：40元\n项目：通马桶；收费：50元";

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "GBK, false", "GB18030, true", "UTF-16LE, true", "UTF-16BE, true"})
    void readsTextAsWindowsSavesIt(String charset, boolean mark) {
        byte[] file = ((mark ? "\uFEFF" : "") + "　　明天停水。\r\n\r\n请储水。\r\n").getBytes(Charset.forName(charset));

        assertThat(DocumentReader.read("通知.txt", file).text()).isEqualTo("明天停水。\n请储水。");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "项目\t收费\n换锁\t40元\n\n通马桶\t50元",
                "序号\t项目\t收费\t备注\n1\t换锁\t40元\n2\t通马桶\t50元\t",
                "| 项目 | 收费 |\n|---|---|\n| 换锁 | 40元 |\n| 通马桶 | 50元 |",
                "项目    收费\n换锁    40元\n通马桶　50元",
                "<table><tr><td>项目<td>收费<tr><td><p>换锁</p><td>40元<tr><td>通马桶<td>50元</table>",
                "<table><tr><td><table><tr><th>项目<th>收费<tr><td>换锁<td>40元<tr><td>通马桶<td>50元</table></table>"
            })
    void eachRowKeepsItsHeader(String table) {
        assertThat(DocumentReader.read(table)).isEqualTo(ROWS);
    }

    @Test
    void aHeaderMayHaveNumbers() {
        assertThat(DocumentReader.read("项目\t收费\t超过80㎡\n保洁\t50元\t70元")).isEqualTo("项目：保洁；收费：50元；超过80㎡：70元");
    }

    @Test
    void aTableOfNamesAndValuesHasNoHeader() {
        assertThat(DocumentReader.read("办理地点\t服务站\n办理时间\t周一")).isEqualTo("办理地点：服务站\n办理时间：周一");
    }

    @Test
    void mergedCellsCountForEachRowAndColumn() {
        assertThat(DocumentReader.read("""
                <table><tr><td colspan=3>停车收费<tr><td rowspan=2>位置<td colspan=2>收费<tr><td>业主<td>租户
                <tr><td rowspan=2>地下<td>260元<td>300元<tr><td colspan=2>包年九折</table>""")).isEqualTo("""
                停车收费
                位置：地下；收费 业主：260元；收费 租户：300元
                位置：地下；收费 业主：包年九折；收费 租户：包年九折""");
    }

    @Test
    void readsOnlyWhatAPageShows() {
        String page = """
                <html><head><meta charset="gb2312"><style>p{}</style></head><body><nav>首页</nav><h2>停水</h2>
                <p>周一<b>停水</b>。<br>请<a href="https://example.org">储水</a>。<span style="display: none">内部</span></p>
                <p>&lt;a href="https://example.org"&gt;点这里&lt;/a&gt;</p><script>alert(1)</script>""";

        assertThat(DocumentReader.read("通知.doc", page.getBytes(Charset.forName("GBK")))
                        .text())
                .isEqualTo("# 停水\n周一停水。\n请储水。\n点这里");
    }

    @Test
    void readsWordWithoutHiddenAndDeletedWords() throws IOException {
        String merged = "<w:tc><w:tcPr><w:vMerge%s/></w:tcPr><w:p><w:r><w:t>%s</w:t></w:r></w:p></w:tc>";
        byte[] file = word("""
                <w:p><w:pPr><w:pStyle w:val="Heading1"/></w:pPr><w:r><w:t>维修</w:t></w:r></w:p>
                <w:p><w:r><w:t>押金</w:t></w:r><w:del><w:r><w:delText>10</w:delText></w:r></w:del>
                <w:ins><w:r><w:t>2</w:t></w:r></w:ins><w:r><w:t>0元。</w:t></w:r>
                <w:r><w:rPr><w:vanish/></w:rPr><w:t>内部价</w:t></w:r></w:p>
                <w:tbl><w:tr>%s</w:tr><w:tr>%s</w:tr><w:tr>%s</w:tr></w:tbl>""".formatted(
                        cell("项目") + cell("收费"),
                        cell("换锁") + merged.formatted(" w:val=\"restart\"", "40元"),
                        cell("通马桶") + merged.formatted("", "")));

        assertThat(DocumentReader.read("a.docx", file).text()).isEqualTo("# 维修\n押金20元。\n" + ROWS.replace("50", "40"));
    }

    @ParameterizedTest
    @CsvSource({
        "a.doc, d0cf11e0a1b11ae1, document-damaged",
        "a.doc, 7b5c72746631, document-old-word",
        "a.xlsx, 504b0304, document-damaged",
        "a.docx, 504b0304, document-format",
        "a.pdf, 255044462d, document-damaged",
        "a.jpg, ffd8ffe0, document-scan",
        "a.txt, 89504e470d0a1a0a0000, document-format",
        "a.txt, 200a, document-empty",
        "a.docx, '', document-empty"
    })
    @org.junit.jupiter.api.Tag(Tags.SLOW)
    void saysWhyAFileCannotBeRead(String name, String hex, String code) {
        assertRefused(name, HexFormat.of().parseHex(hex), code);
    }

    @Test
    void refusesMoreTagsThanTheHeapHolds() throws IOException {
        assertRefused("a.html", "<p>".repeat(300_000).getBytes(UTF_8), "document-too-long");
        assertRefused("a.docx", word("<w:p/>".repeat(300_000)), "document-too-long");
    }

    @Test
    void refusesWhatIsTooLongBeforeItIsUnpacked() throws IOException {
        assertRefused("a.txt", "水".repeat(50_001).getBytes(UTF_8), "document-too-long");
        assertRefused("a.docx", word("<w:p/>".repeat(2_000_000)), "document-too-long");
        assertRefused("a.html", "<table><tr><td>a<td colspan=9999>b<tr><td>c".getBytes(UTF_8), "document-wide-table");
    }

    @Test
    void aPassageKeepsItsHeadingAndItsList() {
        assertThat(Passages.of("指南", "指南\n一、材料\n需要携带：\n1. 身份证\n2. 照片\n二、地点\n到2号窗口。\n周六休息"))
                .containsExactly(
                        new Passage("指南", "一、材料", "需要携带：\n1. 身份证\n2. 照片"),
                        new Passage("指南", "二、地点", "到2号窗口。"),
                        new Passage("指南", "二、地点", "周六休息"));
    }

    @Tag(Tags.FUZZING)
    @Property(seed = "44", tries = 500)
    void anyTextIsReadWithoutTagsOrRefused(@ForAll("pieces") List<String> pieces) {
        String text;
        try {
            text = DocumentReader.read(String.join("", pieces));
        } catch (ValidationException refused) {
            assertThat(refused.code()).startsWith("document-");
            return;
        }
        assertThat(text).doesNotContain("<a", "\t");
        // No passage begins or ends within a run of words.
        assertThat(Passages.of("标题", text))
                .noneMatch(passage ->
                        passage.quotation().replace("长".repeat(200), "").contains("长"));
    }

    @Provide
    Arbitrary<List<String>> pieces() {
        return Arbitraries.of(
                        "<table>",
                        "<tr>",
                        "<td rowspan=3>",
                        "<th colspan=2>",
                        "</table>",
                        "<a href=x>",
                        "&lt;a ",
                        "\t",
                        "\n",
                        "|",
                        "  ",
                        "# ",
                        "收费",
                        "20元",
                        "：",
                        "。",
                        "长".repeat(200))
                .list()
                .ofMaxSize(40);
    }

    private static void assertRefused(String name, byte[] file, String code) {
        assertThatThrownBy(() -> DocumentReader.read(name, file))
                .isInstanceOfSatisfying(
                        ValidationException.class,
                        refused -> assertThat(refused.code()).isEqualTo(code));
    }

    private static String cell(String text) {
        return "<w:tc><w:p><w:r><w:t>" + text + "</w:t></w:r></w:p></w:tc>";
    }

    private static byte[] word(String body) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(file)) {
            zip.putNextEntry(new ZipEntry("word/document.xml"));
            zip.write(("<w:document xmlns:w=\"http://schemas.openxmlformats.org/wordprocessingml/2006/main\"><w:body>"
                            + body + "</w:body></w:document>")
                    .getBytes(UTF_8));
        }
        return file.toByteArray();
    }
}
