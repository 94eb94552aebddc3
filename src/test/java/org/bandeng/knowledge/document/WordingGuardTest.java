package org.bandeng.knowledge.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WordingGuardTest {

    @Test
    void namesEachPartThatNoSourceBearsOut() {
        assertThat(WordingGuard.objections("记下了<b>，要30元，另外再赔偿您的损失。", List.of("人工费20元")))
                .containsExactly("<", "30元", "另外再赔偿您的损失");
    }
}
