package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DenialsTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            不是3号楼 是5号楼; 3号楼; 是5号楼
            不是停电而是灯坏了; 停电; 而是灯坏了
            不是灯坏了是门坏了; 灯坏了; 是门坏了
            没在东门，在西门; 东门; ，在西门
            是不是3号楼; ''; 是不是3号楼
            在不在哦我11栋的; ''; 在不在哦我11栋的
            不是报过了吗; ''; 不是报过了吗
            不是我说你们; ''; 不是我说你们
            不是我说的5号楼是3号楼; 我说的5号楼; 是3号楼
            我不在家; ''; 我不在家
            我现在不在3号楼 在5号楼; 3号楼; 我现在 在5号楼
            不是5号楼是3号楼能改吗; 5号楼; 是3号楼能改吗
            车没在东门，在西门; 东门; 车，在西门
            之前没在意5号楼的灯是坏的; ''; 之前没在意5号楼的灯是坏的
            """)
    void whatIsDeniedIsFoundAndRemoved(String text, String denied, String rest) {
        assertThat(String.join("|", Denials.in(text))).isEqualTo(denied);
        assertThat(Denials.removeFrom(text)).isEqualTo(rest);
    }
}
