package org.bandeng.inbox.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.community.PhoneContacts.ContactDetails;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ContactCardTest {

    private static final ContactDetails UNKNOWN = new ContactDetails("", "");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            我叫王建国，灯坏了 | 王建国
            联系人：李秀英 | 李秀英
            楼上的业主叫王建国 | ''
            我是业主 | ''
            """)
    void suggestsOnlyTheResidentsOwnName(String message, String name) {
        assertThat(ContactCard.suggest(UNKNOWN, List.of(message)).name()).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"电话138 1234 5678", "+86 138-1234-5678", "１３８１２３４５６７８"})
    void suggestsPhoneNumbersAsPlainDigits(String message) {
        assertThat(ContactCard.suggest(UNKNOWN, List.of(message)).phone()).isEqualTo("13812345678");
    }

    @Test
    void aCorrectedNumberReplacesTheEarlierOne() {
        assertThat(ContactCard.suggest(UNKNOWN, List.of("13812345678", "错了，是13987654321", "谢谢"))
                        .phone())
                .isEqualTo("13987654321");
    }

    @Test
    void suggestsNothingForACompleteCard() {
        assertThat(ContactCard.suggest(new ContactDetails("李秀英", "13987654321"), List.of("我叫王建国，13812345678")))
                .isEqualTo(UNKNOWN);
    }
}
