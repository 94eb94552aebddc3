package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An unanswered question about danger reaches somebody at once, and gives the company no private words. */
@Tag(Tags.SLOW)
class PrivateDangerIT extends CompanyStories {
    private static final String HOME = "石油北苑4号楼2单元501";
    private static final String ACCUSATION = "保安昨晚喝了酒骂人，还推了我一把";
    private static final String DOUBT = "可能有危险";

    @Test
    void theAccusedGuardHearsNothing() {
        staysSilentAfter(ACCUSATION);

        assertThat(hears(secretaryFeng, DOUBT)).contains("推了我一把", "501");
        assertThat(pushedTo(guardZhang) + pushedTo(managerHan)).doesNotContain(DOUBT, "501");
    }

    @Test
    void theGuardGoesToLookIfTheCommunityCannotBeReached() {
        // WeChat takes no push for somebody who has not written for two days.
        clock.goOn(Duration.ofDays(3));
        guardZhang.says("你好");

        staysSilentAfter(ACCUSATION);

        assertThat(hears(guardZhang, DOUBT)).contains("501").doesNotContain("推了我");
    }

    @Test
    void theGuardGetsTheAddressOfAPersonalMatterWithoutItsWords() {
        staysSilentAfter("家里跳闸没电了", "我儿子有精神病，家里吃低保，这事只跟社区说");

        assertThat(hears(secretaryFeng, DOUBT)).contains("精神病");
        assertThat(hears(guardZhang, DOUBT)).contains("501").doesNotContain("精神病");
    }

    private static void staysSilentAfter(String... messages) {
        TestResident resident = livingAt(HOME);
        assertThat(Stream.of(messages).map(resident::says).toList())
                .last()
                .asString()
                .contains("有没有人有危险");
        clock.goOn(Duration.ofMinutes(3));
    }
}
