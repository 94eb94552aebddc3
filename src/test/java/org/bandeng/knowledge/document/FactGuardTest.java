package org.bandeng.knowledge.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;
import org.bandeng.support.Tags;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FactGuardTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            人工费：20元/个 | 换一个是20元。
            人工费：20元/个 | 人工费二十块。
            人工费（元）：20 | 要２０元。
            押金2,000元 | 押金两千元。
            押金贰仟伍佰元 | 押金两千五。
            押金105元 | 押金一百零五元。
            补贴1.5万元 | 补贴15000元。
            补贴一万五千元 | 补贴1.5万元。
            每平方米1.80元 | 一块八。
            每平方米1.8元 | 一点八元。
            车位120元/月 | 一个月120元。
            保修三个月 | 保修 3 个月。
            15 日内发证 | 十五天内发证。
            满60周岁 | 六十岁以上。
            居住满半年 | 要住满半年。
            优惠5% | 优惠百分之五。
            2026-12-28停水 | 2026年12月28日停水。
            12月28日停水 | 十二月二十八号停水。
            12月28日停水 | 28号停水。
            12月5日至7日 | 到12月7日。
            9:00至17:00 | 上午九点到下午5点。
            下午2:00-5:30 | 14:00到17:30。
            08:30开门 | 八点半开门。
            周一至周五 | 星期三可以。
            周日休息 | 礼拜天休息。
            电话0571-86541200 | 请打86541200。
            电话（0571）86541200 | 请打0571-86541200。
            电话138 0013 8000 | 请打幺三八零零幺三八零零零。
            电话400-123-4567 | 请打4001234567。
            公共部位不收费 | 是免费的。
            请带身份证 | 您一定带一下身份证，一般统一办理，千万别忘。
            请带身份证 | 这一点记在同一张单上，等了半天，您慢一点。
            3号楼、5号楼停水 | 五号楼停水。
            地面120，地下260 | 地下260元。
            """)
    void acceptsWhatTheSourceStates(String source, String answer) {
        assertThat(FactGuard.unsupported(answer, List.of(source))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            人工费：20元/个 | 要30元。
            人工费：20元/个 | 要三十块。
            人工费：20元/个 | 要叁拾元。
            人工费：20元/个 | 两个一共40元。
            人工费：20元/个 | 是免费的。
            人工费：20元/个 | 不用花钱。
            人工费：120元 | 要20元。
            人工费：20元 | 要一元。
            人工费：40元 | 要三四十元。
            20天内办好 | 要20元。
            10个工作日 | 要10天。
            每平方米1.8元 | 要18元。
            每平方米1.8元 | 要8元。
            押金200元 | 押金两千元。
            押金205元 | 押金两百五。
            保修三个月 | 保修半年。
            保修一年 | 保修一年半。
            12月3日和11月5日 | 12月5日。
            12月28日停水 | 十二月二十九号停水。
            12月28日停水 | 2025年12月28日停水。
            12月28日停水 | 明天停水。
            12月28日停水 | 要28天。
            9:00至17:00 | 晚上9点。
            9:00至17:00 | 九点半。
            9:00至17:00 | 下午一点。
            9:00至17:00 | 一点钟到。
            周一至周五 | 周六也可以。
            周二、周四 | 周二至周四。
            电话86541200 | 请打86541201。
            电话86541200 | 请打八六五四一二零一。
            电话86541200 | 请打8654120。
            电话86541200 | 请打010-86541200。
            电话13800138000 | 请打138 0013 8001。
            请带身份证 | 请打12345。
            请带身份证 | 带两张照片。
            请带身份证 | 请看 https://example.org/a
            3号楼停水 | 13号楼停水。
            """)
    void refusesWhatTheSourceDoesNot(String source, String answer) {
        assertThat(FactGuard.unsupported(answer, List.of(source))).isNotEmpty();
    }

    @Tag(Tags.FUZZING)
    @Property(seed = "44", tries = 2_000)
    void aTextBearsItselfOut(
            @ForAll
                    @StringLength(max = 60)
                    @Chars({
                        '0', '1', '9', '.', ':', '-', ' ', '一', '两', '零', '十', '万', '点', '半', '月', '日', '周', '元', '晚'
                    })
                    String text) {
        assertThat(FactGuard.unsupported(text, List.of(text))).isEmpty();
    }
}
