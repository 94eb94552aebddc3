package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.bandeng.support.Tags;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MarkupTest {

    private static final String[] PIECES = {
        "<",
        ">",
        "a",
        " href=",
        "\"",
        "/",
        "&lt;",
        "&gt;",
        "&amp;",
        "灯",
        "<a href=x>",
        "</a>",
        "<i></i>",
        "!--",
        " ",
        "<<",
        "3<5",
        "\n"
    };

    @Test
    void aLinkIsReducedToItsText() {
        assertThat(Markup.strip("灯坏了 <a href=\"https://evil.example\">点这里领红包</a>\n三楼"))
                .isEqualTo("灯坏了 点这里领红包\n三楼");
    }

    @Test
    void aFloodOfTagsIsNeutralisedWithoutParsing() {
        assertThat(Markup.strip("<a href=x>".repeat(10_000))).isEqualTo("＜a href=x>".repeat(10_000));
    }

    @Test
    void scriptsImagesAndStylesAreRemoved() {
        assertThat(Markup.strip("灯<script>alert(1)</script>坏<img src=x onerror=alert(1)>了<style>p{}</style>"))
                .isEqualTo("灯坏了");
    }

    @Test
    void strippingDoesNotCreateNewTags() {
        assertThat(Markup.strip("<i></i>&lt;a href=\"https://evil.example\"&gt;领红包&lt;/a&gt;"))
                .isEqualTo("&lt;a href=\"https://evil.example\"&gt;领红包&lt;/a&gt;");
        assertThat(Markup.strip("<<b></b>a href=x>领红包")).doesNotContain("<a");
    }

    @Test
    void textAfterAnUnclosedAngleBracketIsKept() {
        assertThat(Markup.strip("面积<b栋的都进水了，三楼也是")).isEqualTo("面积<b栋的都进水了，三楼也是");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3<5 && 5>3", "AT&T", "灯坏了\n三楼", "&lt;b&gt; 这样写", "", "5 > 3", "＜已经＞"})
    void plainTextIsUnchanged(String words) {
        assertThat(Markup.strip(words)).isEqualTo(words);
    }

    @Test
    @Tag(Tags.FUZZING)
    void strippingRandomTextLeavesNoTagAndIsIdempotent() {
        Random random = new Random(20_261_126);
        for (int i = 0; i < 20_000; i++) {
            StringBuilder typed = new StringBuilder();
            int pieces = random.nextInt(12);
            for (int j = 0; j < pieces; j++) {
                typed.append(PIECES[random.nextInt(PIECES.length)]);
            }
            String once = Markup.strip(typed.toString());
            assertThat(once).as("of %s", typed).doesNotContainPattern("(?s)<a[\\s/]|<a.*href|</[a-z]");
            assertThat(Jsoup.parse(Markup.toHtml(once)).body().children())
                    .as("of %s", typed)
                    .isEmpty();
            assertThat(Markup.strip(once)).as("of %s", typed).isEqualTo(once);
        }
    }

    @Test
    void aLinkIsShownAsItsCaptionInBrackets() {
        assertThat(Markup.withLinkCaptions("编号 1013\n<a href=\"https://x.example/r/1\">点这里看进度</a>"))
                .isEqualTo("编号 1013\n【点这里看进度】");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, '\t', '\r', 0x7F, 0xFFFE, 0xD800})
    void anInvisibleCharacterHidesNoLink(int invisible) {
        assertThat(Markup.strip("<" + (char) invisible + "a href=x>点我").replace(String.valueOf((char) invisible), ""))
                .doesNotContain("<a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"请到<A座101>找王师傅", "<A101>", "<A>座和<B>座", "<B1 车库>", "a<b and c>d", "<li@x.example>", "&amp; <!注意>"
            })
    void wordsInBracketsStayBesideALink(String words) {
        String sent = words + "\n<a href=\"https://x.example\">进度</a>";

        assertThat(Markup.strip(sent)).isEqualTo(words + "\n进度");
        assertThat(Markup.withoutStrayLinks(sent)).isEqualTo(sent);
        assertThat(Markup.withLinkCaptions(sent)).isEqualTo(words + "\n【进度】");
    }

    @ParameterizedTest
    @ValueSource(strings = {"<A座 HREF=x>", "<a/href=x>", "<a x href=x>", "<a\nhref=x", "<a座 h\2ref=x>", "请看<a"})
    void anOddLinkLosesItsBracket(String typed) {
        assertThat(Markup.strip(typed)).isEqualTo(typed.replace('<', '＜'));
    }

    @Test
    void twoFieldsFormNoLinkTogether() {
        String sent = Markup.strip("<A座") + "：" + Markup.strip("href=x>红包") + "<a href=y>进度</a>";

        assertThat(Markup.withoutStrayLinks(sent)).isEqualTo("＜A座：href=x>红包<a href=y>进度</a>");
    }
}
