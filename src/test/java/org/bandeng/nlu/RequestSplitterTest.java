package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestSplitterTest {

    /** Repeated so that the model is sure of every clause, and only the splitting rules are tested. */
    private static final Map<String, List<String>> EXAMPLES = Map.of(
            "lighting",
            repeated("路灯不亮", "楼道灯坏了"),
            "elevator",
            repeated("电梯老是抖", "电梯停了"),
            "sanitation",
            repeated("垃圾没人清", "垃圾桶满了"),
            "parking",
            repeated("车位被占了", "外来车乱停"),
            "thanks",
            repeated("你们辛苦了", "谢谢你们"));

    private static final RequestSplitter SPLITTER = new RequestSplitter(
            CharacterModel.train(EXAMPLES, false), Set.of("lighting", "elevator", "sanitation", "parking"));

    @ParameterizedTest
    @CsvSource({
        "路灯不亮另外垃圾没人清, 路灯不亮, 另外垃圾没人清",
        "路灯不亮，对了，电梯停了, 路灯不亮, 电梯停了",
        "一是路灯不亮，二是电梯停了, 一是路灯不亮, 二是电梯停了",
        "路灯不亮，电梯也停了, 路灯不亮, 电梯也停了"
    })
    void aConnectiveStartsAnotherRequest(String words, String first, String second) {
        assertThat(SPLITTER.split(words)).containsExactly(first, second);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.12号楼路灯不亮 2.电梯停了", "1、12号楼路灯不亮；2、电梯停了"})
    void listNumbersAreNoPartOfTheAddress(String words) {
        assertThat(SPLITTER.split(words)).containsExactly("12号楼路灯不亮", "电梯停了");
    }

    @Test
    void detailsStayWithTheirOwnRequest() {
        assertThat(SPLITTER.split("你好，路灯不亮，三天了，还有电梯老是抖，吓人")).containsExactly("你好，路灯不亮，三天了", "还有电梯老是抖，吓人");
    }

    @Test
    void clausesOfOneCategoryFormOneRequest() {
        assertThat(SPLITTER.split("路灯不亮，还有电梯停了，另外楼道灯坏了")).containsExactly("路灯不亮，另外楼道灯坏了", "还有电梯停了");
    }

    @ParameterizedTest
    @ValueSource(strings = {"路灯不亮！还有楼道灯坏了。", "路灯不亮，另外你们辛苦了", "电梯老是抖，第二天电梯停了"})
    void aSingleRequestIsReturnedUnchanged(String words) {
        assertThat(SPLITTER.split(words)).containsExactly(words);
    }

    @Test
    void moreThanThreeRequestsStayTogether() {
        String three = "路灯不亮，还有电梯停了，另外垃圾没人清";
        assertThat(SPLITTER.split(three)).hasSize(3);
        assertThat(SPLITTER.split(three + "，再就是车位被占了")).hasSize(1);
    }

    private static List<String> repeated(String... examples) {
        return Collections.nCopies(30, examples).stream().flatMap(Stream::of).toList();
    }
}
