package org.bandeng.knowledge.reader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.apache.poi.hwpf.HWPFDocument;
import org.apache.poi.hwpf.model.PAPX;
import org.apache.poi.hwpf.sprm.SprmBuffer;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.apache.poi.util.LittleEndian;
import org.bandeng.data.ValidationException;
import org.bandeng.knowledge.reader.DocumentText.Warning;
import org.bandeng.support.Tags;
import org.jsoup.Jsoup;
import org.jsoup.parser.Parser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** LibreOffice saved each .doc file from a model-written .docx file. */
@Tag(Tags.SLOW)
class WordFilesTest {

    /** The files have hidden, deleted, struck-out, white and blackened words, a link, and white names on a dark header. */
    @ParameterizedTest
    @ValueSource(strings = {"handbook.docx", "handbook.doc"})
    void readsNumbersAndTablesButNoHiddenText(String name) throws IOException {
        assertThat(DocumentReader.read(name, file(name))).isEqualTo(new DocumentText("""
                # 桂花苑便民手册
                一、居住证
                提交材料：1. 身份证；
                2. 房产证；
                3. 申请书。
                二、装修
                装修押金2000元。
                请注意：
                （1）周末不施工；
                （2）垃圾要装袋。
                详见装修须知，按每m²计算。
                三、维修
                类别：门窗；项目：更换窗户把手；人工费：15元；材料费：20元
                类别：门窗；项目：换纱窗；材料费：45元
                类别：水暖；项目：疏通马桶；人工费：免费；材料费：免费
                报修电话：86541200""", List.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"shapes.docx", "shapes.doc"})
    void readsBoxesAndNestedTablesAndNamesASymbol(String name) throws IOException {
        DocumentText read = DocumentReader.read(name, file(name));

        assertThat(read.text()).contains("每月2□0元", "门禁卡每张20元。", "项目：换锁；收费：40元");
        assertThat(read.warnings()).containsExactly(Warning.SHAPES, new Warning("signs", 0, "地下车位每月2□0元。"));
    }

    @ParameterizedTest
    @CsvSource({
        "WordDocument, 2, 104, document-old-word",
        "WordDocument, 10, 256, document-password",
        "WordDocument, 2, 193, document-damaged",
        "EncryptedPackage, 0, 0, document-password",
        "Pictures, 0, 0, document-format"
    })
    void saysWhyAContainerCannotBeRead(String entry, int offset, short value, String code) throws IOException {
        byte[] content = new byte[1_000];
        LittleEndian.putShort(content, offset, value);
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (POIFSFileSystem container = new POIFSFileSystem()) {
            container.createDocument(new ByteArrayInputStream(content), entry);
            container.writeFilesystem(file);
        }

        assertRefused(file.toByteArray(), code);
    }

    @ParameterizedTest
    @ValueSource(ints = {512, 3_000, 8_192, 12_000})
    void aBrokenDownloadIsRefused(int length) throws IOException {
        assertRefused(Arrays.copyOf(file("handbook.doc"), length), "document-damaged");
    }

    @Test
    void readsAParagraphWithAPageBreak() throws IOException {
        HWPFDocument word = new HWPFDocument(new ByteArrayInputStream(handbookWith("苑便", "\f便")));
        // Word stores only the style of a plain paragraph; LibreOffice adds more.
        List<PAPX> paragraphs = word.getParagraphTable().getParagraphs();
        paragraphs.remove(0);
        paragraphs.set(0, new PAPX(0, paragraphs.get(0).getEnd(), new SprmBuffer(new byte[] {1, 0}, 2)));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        word.write(file);

        DocumentText read = DocFile.of(file.toByteArray());

        assertThat(read.text()).contains("# 便民手册", "项目：换纱窗；材料费：45元");
        assertThat(read.warnings()).isEmpty();
    }

    @Test
    void showsTheBareTextIfARowHasACellTooMany() throws IOException {
        DocumentText read = DocFile.of(handbookWith("换纱窗", "换\u0007窗"));

        assertThat(read.text()).contains("装修押金2000元。", "更换窗户把手 15元 20元").doesNotContain("HYPERLINK");
        assertThat(read.warnings()).containsExactly(Warning.FORMATTING);
    }

    @Test
    void aListBeginsAnewOrCountsOn() {
        WordNumbering numbering = new WordNumbering(Jsoup.parse("""
                <w:abstractNum w:abstractNumId="0">
                <w:lvl w:ilvl="0"><w:start w:val="10"/><w:numFmt w:val="chineseCounting"/><w:lvlText w:val="第%1条"/></w:lvl>
                <w:lvl w:ilvl="1"><w:start w:val="1"/><w:numFmt w:val="lowerLetter"/><w:lvlText w:val="%2)"/></w:lvl></w:abstractNum>
                <w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>
                <w:num w:numId="2"><w:abstractNumId w:val="0"/><w:lvlOverride w:ilvl="0"><w:startOverride w:val="20"/></w:lvlOverride></w:num>
                """, "", Parser.xmlParser()));

        assertThat(Stream.of("10", "11", "11", "10", "11", "20", "20", "90")
                        .map(each -> numbering.next(each.substring(0, 1), each.substring(1))))
                .containsExactly("第十条", "a)", "b)", "第十一条", "a)", "第二十条", "第二十一条", "");
    }

    private static byte[] handbookWith(String words, String others) throws IOException {
        HexFormat hex = HexFormat.of();
        return hex.parseHex(hex.formatHex(file("handbook.doc"))
                .replace(
                        hex.formatHex(words.getBytes(StandardCharsets.UTF_16LE)),
                        hex.formatHex(others.getBytes(StandardCharsets.UTF_16LE))));
    }

    private static void assertRefused(byte[] file, String code) {
        assertThatThrownBy(() -> DocFile.of(file))
                .isInstanceOfSatisfying(
                        ValidationException.class,
                        refused -> assertThat(refused.code()).isEqualTo(code));
    }

    private static byte[] file(String name) throws IOException {
        return Files.readAllBytes(Path.of("src/test/resources/documents/files", name));
    }
}
