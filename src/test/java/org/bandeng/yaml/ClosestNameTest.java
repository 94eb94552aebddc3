package org.bandeng.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClosestNameTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            chose  | choose
            askk   | ask
            tikcet | ticket
            Say    | say
            """)
    void suggestsTheNameWithFewestEdits(String typed, String meant) {
        assertThat(ClosestName.to(typed, List.of("ask", "say", "choose", "ticket")))
                .isEqualTo(meant);
    }

    @Test
    void suggestsNothingWithoutValidNames() {
        assertThat(ClosestName.to("ask", List.of())).isEmpty();
    }
}
