package org.bandeng.ticket.staff;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MentionsTest {

    @ParameterizedTest
    @ValueSource(strings = {"@王芳 去看看", "请＠小王去看看", "wangfang@", "写信到 office@example.org，@王芳"})
    void anAtSignIsAMention(String text) {
        assertThat(Mentions.containsMention(text)).isTrue();
    }

    @Test
    void anEmailAddressIsNotAMention() {
        assertThat(Mentions.containsMention("写信到 office@example.org 就行")).isFalse();
    }
}
