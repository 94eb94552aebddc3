package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.bandeng.support.Tags;

@Tag(Tags.FUZZING)
class MessageTextPropertyTest {

    @Property(seed = "1")
    void simplifiedTextStaysUnchanged(@ForAll("simplified") String text) {
        assertThat(MessageText.normalize(text)).isEqualTo(text);
    }

    @Property(seed = "1")
    void normalizingTwiceChangesNothing(@ForAll("messages") String written) {
        String once = MessageText.normalize(written);

        assertThat(MessageText.normalize(once)).isEqualTo(once);
    }

    @Property(seed = "1")
    void noTextGetsLonger(@ForAll String written) {
        assertThat(MessageText.normalize(written).length()).isLessThanOrEqualTo(written.length());
    }

    /** The characters of GB 2312, except two that only writers of traditional text use. */
    @Provide
    Arbitrary<String> simplified() {
        CharsetEncoder mainland = Charset.forName("GB2312").newEncoder();
        StringBuilder characters = new StringBuilder("，。？！");
        IntStream.rangeClosed('一', '龥')
                .filter(each -> mainland.canEncode((char) each) && each != '後' && each != '麽')
                .forEach(characters::appendCodePoint);
        return Arbitraries.strings().withChars(characters).ofMaxLength(200);
    }

    @Provide
    Arbitrary<String> messages() {
        return Arbitraries.of(
                        "電梯", "乾", "顯著", "坏了", "３", "Ｂ", "，", " ", "\n", "[强]", "[急]", "[Smile]", "/::)", "😀", "$")
                .list()
                .ofMaxSize(12)
                .map(parts -> String.join("", parts));
    }
}
