package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpokenTextTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            楼道灯坏了。                  ; 楼道灯坏了
            <|zh|><|NEUTRAL|>查进度       ; 查进度
            接单一零一三。                ; 接单1013
            电话幺三八零零幺三八零零零      ; 电话13800138000
            二。                         ; 2
            三号楼二单元                  ; 三号楼二单元
            一二三四五楼都停水             ; 一二三四五楼都停水
            修得七七八八了                ; 修得七七八八了
            嗯，二。 ; 2
            呃，那个，第二个。 ; 第二个
            啊，查进度。 ; 查进度
            嗯，就那个。 ; 嗯，就那个
            嗯。 ; 嗯
            138，0000，3333。 ; 13800003333
            幺三八 零零零零 三三三三 ; 13800003333
            我住1502，138、0000、3333，3号楼 ; 我住1502，13800003333，3号楼
            1380，000，3333 ; 13800003333
            0951, 555, 0125 ; 09515550125
            1301、1302、501都停水 ; 1301、1302、501都停水
            1，3，5，7，9，11，13，15楼 ; 1，3，5，7，9，11，13，15楼
            字幕由Amara.org社区提供 ; ''
            由 Amara.org 社群提供的字幕 ; ''
            请不吝点赞 订阅 转发 打赏支持明镜与点点栏目 ; ''
            請不吝點贊、訂閱、轉發、打賞支持明鏡與點點欄目。 ; ''
            請不吝點讚 訂閱 ; ''
            謝謝觀看，下次再見！ ; ''
            谢谢观看谢谢观看 ; ''
            中文字幕志愿者 杨茜茜 ; ''
            (字幕製作:貝爾) ; ''
            字幕by索兰娅 ; ''
            优优独播剧场——YoYo Television Series Exclusive ; ''
            Thanks for watching! ; ''
            Subtitles by the Amara.org community ; ''
            （音樂） ; ''
            3号楼着火了，谢谢观看。 ; 3号楼着火了
            字幕由Amara.org社区提供楼道灯坏了 ; 楼道灯坏了
            大屏字幕由于停电不亮了请提供帮助 ; 大屏字幕由于停电不亮了请提供帮助
            谢谢观看监控的师傅，给他点赞 ; 谢谢观看监控的师傅，给他点赞
            [BLANK_AUDIO]                ; ''
            。                           ; ''
            """)
    void aTranscriptReadsLikeTypedText(String transcript, String typed) {
        assertThat(SpokenText.asTyped(transcript)).isEqualTo(typed);
    }
}
