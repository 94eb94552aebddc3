package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TicketFormatterTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            幸福里3号楼2单元501室 | 幸福里3号楼2单元
            5栋3楼302 | 5栋
            幸福里东门 | 幸福里东门
            """)
    void removesTheFloorAndRoomFromAPlace(String place, String shown) {
        assertThat(TicketFormatter.withoutRoom(place)).isEqualTo(shown);
    }
}
