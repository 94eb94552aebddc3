package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds for the fixed replies, whichever script words them. */
@Tag(Tags.SLOW)
class RepliesIT extends TownStories {

    private static final String LAMP = "3号楼2单元楼道灯坏了";

    private final TestResident auntLi = TestResident.of(program);

    @ParameterizedTest
    @CsvSource({"3号楼2单元501马桶堵了, 马桶", "3号楼2单元声控灯坏了, 楼道灯", "3号楼2单元电梯坏了, 电梯故障", "3号楼2单元门口有个长椅坏了, 座椅", "3号楼2单元大厅外面的路灯不亮, 路灯"
    })
    void aReceiptNamesTheThing(String report, String name) {
        assertThat(auntLi.says(report)).contains("（" + name + "，幸福里3号楼2单元");
        assertThat(auntLi.says("进度")).contains("的" + name + "是").doesNotContain("（");
    }

    @Test
    void theCategoryCanStillBeSeen() {
        auntLi.reports("3号楼2单元501马桶堵了");

        assertThat(auntLi.says("不是这类事")).contains("道路井盖下水");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "3号楼2单元楼上天天打电钻",
                "3号楼2单元楼道里一股臭味",
                "3号楼2单元501水压太小",
                "物业费给我扣了两遍",
                "南门保安态度很差",
                "6号楼2单元的狗整夜叫",
                "3号楼2单元电梯有异响"
            })
    void nobodyIsAskedToPhotographTheUnseen(String report) {
        assertThat(auntLi.says(report)).contains("登记好了").doesNotContain("照片");
    }

    @ParameterizedTest
    @ValueSource(strings = {"进度", "谢谢", "有人吗", "快点来", LAMP})
    void noReplyRepeatsTheLastOne(String words) {
        auntLi.reports(LAMP);

        assertNoRepetition(Stream.of(words, words, words, words));
    }

    @Test
    void furtherNotesGetOtherWords() {
        auntLi.reports(LAMP);

        assertNoRepetition(Stream.of("是声控的那种", "灯罩是圆的", "就在电表箱上面", "灯罩是白色的"));
    }

    private void assertNoRepetition(Stream<String> messages) {
        List<String> replies = messages.map(auntLi::says).toList();
        for (int i = 1; i < replies.size(); i++) {
            assertThat(replies.get(i)).isNotBlank().isNotEqualTo(replies.get(i - 1));
        }
    }

    @Test
    void aLaterConversationBeginsAfresh() {
        String greeting = auntLi.says("你好");
        clock.goOn(Duration.ofHours(1));

        assertThat(auntLi.says("你好")).isEqualTo(greeting);
    }

    @ParameterizedTest
    @ValueSource(strings = {"有人吗？？？", "有人在吗", "你好", "在吗"})
    void aGreetingGetsTheOpenTicketsState(String greeting) {
        assertThat(auntLi.says(greeting)).doesNotContain("编号");
        String number = auntLi.reports(LAMP).toString();

        assertThat(auntLi.says(greeting)).contains("我在", "编号 " + number, "等待接单");
    }

    @ParameterizedTest
    @ValueSource(strings = {"幸福里小区居民", "我是某某路66号某小区的居民", "我是长江路66号幸福里小区的居民", "本人是人民东路200号锦绣家园小区住户"})
    void anIntroductionGetsGoAhead(String introduction) {
        assertThat(auntLi.says(introduction)).isEqualTo("您好，您请讲。");
    }

    @Test
    void anIntroductionsBuildingServesTheReport() {
        assertThat(auntLi.says("我是8栋1单元的小王")).doesNotContain("没看明白", "编号");

        assertThat(auntLi.says("楼道灯坏了")).contains("登记好了", "8号楼1单元");
    }

    @Test
    void englishGetsTheSame() {
        auntLi.says("The light in building 3, unit 2 is broken");

        assertThat(auntLi.says("hello")).contains("is registered");
        assertThat(auntLi.says("hello")).contains("is registered").doesNotContainPattern("[。：]");
    }
}
