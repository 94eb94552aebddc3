package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.NumericChars;
import net.jqwik.api.constraints.StringLength;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a caller is recognised however the clerk types their number. */
class PhoneNumberTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "138—1234—5678",
                "138 1234 5678",
                "138-1234-5678",
                "138.1234.5678",
                "+86 13812345678",
                "(+86)13812345678",
                "0086-13812345678",
                "8613812345678",
                "13812345678.0",
                "13812345678（微信同号）",
                "13812345678 微信同号",
                "【本人】138 1234 5678",
                "13812345678(女儿，晚上打)",
                "Tel: 13812345678",
                "（＋８６）１３８　１２３４　５６７８"
            })
    void everySpellingOfAMobileNumberIsTheSame(String typed) {
        assertThat(PhoneNumber.allIn(typed)).containsExactly(new PhoneNumber("13812345678", ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0951-5550125-802",
                "0951 5550125 802",
                "0951-555-0125-802",
                "09515550125转802",
                "(0951)5550125 转分机 802",
                "0951-5550125，分机号：802",
                "0951-5550125（分机802）",
                "0951-5550125(802)",
                "0951-5550125 ext. 802",
                "0951-5550125x802",
                "0951-5550125#802",
                "09515550125,802",
                "+86 951 5550125 EXT 802",
                "0086-0951-5550125-802",
                "０９５１－５５５０１２５－８０２"
            })
    void anExtensionStaysApart(String typed) {
        assertThat(PhoneNumber.allIn(typed)).containsExactly(new PhoneNumber("09515550125", "802"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (0731) 8812-3456                        | 073188123456
            8612 3456                               | 86123456
            186 1386 8686                           | 18613868686
            +86 10 6552 9988                        | 01065529988
            0755-8888-8888-12                       | 075588888888转12
            5550125-802                             | 5550125转802
            400-810-8888转2                         | 4008108888转2
            +852 2345 6789                          | +85223456789
            852 2345 6789                           | 85223456789
            +1 (415) 555-0100 x12                   | +14155550100转12
            13800138001/0951-5550125                | 13800138001、09515550125
            138 0013 8001 139 1234 9876             | 13800138001、13912349876
            5550125 5550126                         | 5550125、5550126
            0951-5550125-802 13800138001            | 09515550125转802、13800138001
            0951-5550125转802 或 13800138001        | 09515550125转802、13800138001
            手机13800138001座机0951-5550125         | 13800138001、09515550125
            13800138001，138 0013 8001              | 13800138001
            """)
    void aFieldIsStoredInOneForm(String typed, String stored) {
        assertThat(PhoneNumber.join(PhoneNumber.allIn(typed))).isEqualTo(stored);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1380", "138****5678", "没有", "转802", "5550125/26", "640102 19500101 1234", "5550125转"})
    void otherTextsAreNoNumbers(String typed) {
        assertThat(PhoneNumber.allIn(typed)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "0951-5550125, 转802，白天都在, 09515550125转802",
        "0951-5550125, -802, 09515550125转802",
        "0951-5550125, ' 501室', 09515550125",
        "13800138001, -501, 13800138001",
        "13800138001, ' 转13912349876', 13800138001"
    })
    void aSentenceMayGoOnWithAnExtension(String number, String rest, String stored) {
        assertThat(PhoneNumber.withExtension(number, rest)).isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource({"13955550211（微信同号）, 13955550211", "13955550211（女儿）, 13955550211（女儿）"})
    void onlyARemarkForTheCallerIsStored(String typed, String stored) {
        assertThat(PhoneNumber.normalize(typed)).isEqualTo(stored);
    }

    @Test
    void aPhoneWaitsBeforeItDialsTheExtension() {
        assertThat(PhoneNumber.linkTo("0951-5550125-802")).isEqualTo("tel:09515550125,802");
    }

    @Tag(Tags.FUZZING)
    @Property(seed = "54")
    void whatIsStoredReadsTheSame(
            @ForAll @NumericChars @Chars({'-', ' ', '转', '/', '+', '(', '#'}) @StringLength(max = 30) String tail) {
        for (String typed : List.of(tail, "0951-555" + tail, "13800138001" + tail)) {
            List<PhoneNumber> read = PhoneNumber.allIn(typed);
            assertThat(PhoneNumber.allIn(PhoneNumber.join(read))).as(typed).isEqualTo(read);
        }
    }
}
