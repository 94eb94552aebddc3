package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.interpreter.ForcedReadings.RELEASE;

import java.util.Map;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Model-written emergencies in which the card of the most obvious danger would be the wrong one. */
@Tag(Tags.SLOW)
class FirstAdviceTest {

    private final ForcedConversation talk = new ForcedConversation(RELEASE, Map.of());

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            暖气管崩了 开水喷了孩子一身 | 流水冲 | 阀
            暖气管爆了 水往外喷/孩子被烫着了 | 流水冲 | 阀
            暖气管爆了 水往外喷/孩子被烫着了/5号楼3单元201 | 凉水冲 | 地库
            暖气管爆了 滚烫的水往外喷 | 暖气阀 | 流水冲
            水管爆了 我爸滑倒了头上流血 | 按住伤口 | 阀
            我老婆要生了 流了好多血 | 侧躺 | 勒紧
            我老婆要生了 快来人/血顺着腿流 止不住 | 侧躺 | 勒紧
            孕妇切菜把手腕切了 血止不住 | 勒紧 | 下身
            孕妇被车撞了 腿断了 血止不住 | 按住伤口 | 下身
            我爸在生鲜超市摔倒了 流了好多血 | 按住伤口 | 孕
            我爸吃汤圆噎住了 喘不上气 他有心脏病 | 向上冲 | 开车
            我爸头磕破了 血止不住 | 按住伤口 | 勒紧
            停电了 我爸的呼吸机停了 | 氧气 | 侧躺
            困在电梯里 里面全是烟 | 捂住口鼻 | 空气够用
            我被困在电梯里了/有烟进来了 | 119 | 离开火场
            我被困在电梯里了/没有烟 | 别扒门 | 119
            着火了 门外全是烟 我们出不去/我躲电梯里行吗 | 别坐电梯 | 蹲低
            Trapped in the elevator, filling with smoke | stay low | Get out
            Trapped in the elevator, filling with smoke/building 3 unit 2 | stay low | Get out
            We are stuck in the lift/there is smoke coming in | stay low | Get out
            We are stuck in the lift, no smoke | Do not force | 119
            The heating pipe burst and boiling water sprayed all over my child | Cool the burn | stairs
            My wife is in labour and bleeding heavily | left side | Press firmly
            My wife is in labour and bleeding heavily/she is not breathing | push hard | left side
            Fire in the kitchen, my husband is badly burned | cool the burn | chest
            A man stabbed my friend, he is bleeding | Get away | firmly
            """)
    void theAdviceFitsThePersonAndTheScene(String messages, String right, String wrong) {
        assertThat(lastReply(messages)).contains(right).doesNotContain(wrong).doesNotContainPattern("(?s)打 120.*打 120");
    }

    @ParameterizedTest
    @CsvSource({
        "我妈买菜去了一天了还没影儿, true",
        "孙女补课八点下课 十一点了还没影, true",
        "师傅说上午来 一天了还没影儿, false",
        "楼上漏水了/闸都湿透了, true",
        "3号楼2单元501房顶漏雨/电表都淋着了, true",
        "3号楼2单元501楼上漏水了/被子都湿透了, false",
        "水闸关不严 一直滴水, false"
    })
    void aCalmlyToldDangerIsNoticed(String messages, boolean danger) {
        assertThat(lastReply(messages).contains("请马上打 11")).isEqualTo(danger);
    }

    private String lastReply(String messages) {
        String last = "";
        for (String message : messages.split("/", -1)) {
            last = talk.say(message).reply();
        }
        return last;
    }
}
