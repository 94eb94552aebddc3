package org.bandeng.inbox.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManualRendererTest {

    private static Document render(String markdown) throws IOException {
        return Jsoup.parse(
                ManualRenderer.render("daily.md", "# 日常工作\n\n" + markdown).html());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [请假](#有人请假)         | <a href="/inbox/manual/daily#daily.md-有人请假">请假</a>
            [台账](import.md#register) | <a href="/inbox/manual/import#import.md-register">台账</a>
            [导入](import.md)         | <a href="/inbox/manual/import">导入</a>
            [备份](backup.md#恢复)    | 备份
            `/inbox/leave`            | <a href="/inbox/leave">打开</a>
            “请假”（`/inbox/leave`）  | “<a href="/inbox/leave">请假</a>”
            `/inbox/tickets/1013`     | <code>/inbox/tickets/1013</code>
            """)
    void linksStayWithinTheProgram(String markdown, String html) throws IOException {
        assertThat(render(markdown).select("p").html()).isEqualTo(html);
    }

    @Test
    void headingsGetGitHubsAnchors() throws IOException {
        Document page = render("## 第一天：开张\n## 导出 Excel、CSV\n### 限制\n### 限制");

        assertThat(page.select("h2, h3").eachAttr("id"))
                .containsExactly("daily.md-第一天开张", "daily.md-导出-excelcsv", "daily.md-限制", "daily.md-限制-1");
    }

    @Test
    void namedAnchorBelongsToTheNextTask() throws IOException {
        Document page = render("## 合并\n\n<a id=\"leave\"></a>\n\n## 请假\n\n选人。");

        assertThat(page.select("section:has(#leave):has([id=daily.md-leave])").text())
                .isEqualTo("请假 选人。");
    }

    @Test
    void pictureHasItsAddressAndSize() throws IOException {
        assertThat(render("![挪车](images/manual-move-car.png)").select("img").outerHtml())
                .contains("src=\"/assets/manual-move-car.png\"", "width=\"365\" height=\"266\"");
    }
}
