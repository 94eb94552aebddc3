package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.houbb.pinyin.api.IPinyinContext;
import com.github.houbb.pinyin.api.impl.PinyinContext;
import com.github.houbb.pinyin.support.style.PinyinToneStyles;
import com.github.houbb.pinyin.support.tone.PinyinTones;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PinyinTableTest {

    @Test
    void agreesWithTheLibraryOnEveryCharacter() {
        IPinyinContext withoutTones = PinyinContext.newInstance().style(PinyinToneStyles.normal());

        assertThat(IntStream.range(0, 0x32000)
                        .filter(sign -> !PinyinTable.syllablesOf(sign)
                                .equals(PinyinTones.defaults().toneList(Character.toString(sign), withoutTones)))
                        .limit(10))
                .isEmpty();
    }
}
