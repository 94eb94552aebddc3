package org.bandeng.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bandeng.support.SampleTown.DIRECTORY;
import static org.bandeng.support.SampleTown.place;
import static org.bandeng.support.SampleTown.placeId;
import static org.bandeng.support.SampleTown.steward;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.MultiValueMap;

class FormTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "\u3000", "<b></b>", "\u0002"})
    void markupAndBlanksDoNotFillAField(String typed) {
        assertThatThrownBy(() -> form(typed).text("field", 10)).hasMessage("required field");
    }

    @Test
    void onlyVisibleTextCountsTowardsTheLimit() {
        assertThat(form(" <b>加装车棚</b> ").text("field", 4)).isEqualTo("加装车棚");
        assertThatThrownBy(() -> form("加装新车棚").text("field", 4)).hasMessage("too-long field");
    }

    @Test
    void dropsBlankAndRepeatedLines() {
        assertThat(form("花园\r\n\r\n 车棚 \r\n花园").lines("field", 100)).containsExactly("花园", "车棚");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "1.5", "1000000000"})
    void refusesNegativeFractionalAndHugeNumbers(String typed) {
        assertThatThrownBy(() -> form(typed).number("field")).hasMessage("invalid field");
    }

    @Test
    void collectsNumbersHoweverTheyAreSeparated() {
        assertThat(form("1010、1023，#1010", "１０３４").numbers("field")).containsExactly(1010L, 1023L, 1034L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-11-23T09:30", "2026-11-23 09:30"})
    void readsPickedAndTypedTimesAlike(String typed) {
        LocalDateTime time = form(typed).parsed("field", LocalDateTime::parse);

        assertThat(time).isEqualTo("2026-11-23T09:30");
    }

    @Test
    void anImpossibleDateNamesItsField() {
        assertThatThrownBy(() -> form("2026-02-30").parsed("field", LocalDate::parse))
                .hasMessage("invalid field");
    }

    @Test
    void acceptsOnePlaceWithinTheScope() {
        assertThat(form("2单元").place("field")).isEqualTo(place("2单元"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"单元", "9号楼", "A座", ""})
    void refusesAmbiguousUnknownAndOutOfScopePlaces(String typed) {
        assertThatThrownBy(() -> form(typed).place("field")).hasMessage("place field");
    }

    @Test
    void onlyAnOfferedColleagueCanBeChosen() {
        List<StaffMember> offered = List.of(steward(1, "王阿姨"), steward(2, "李大姐"));

        assertThat(form("2").staff("field", offered).name()).isEqualTo("李大姐");
        assertThatThrownBy(() -> form("3").staff("field", offered)).hasMessage("required field");
    }

    /** Returns the form of a clerk who is responsible for two stairwells. */
    private static Form form(String... values) {
        return new Form(
                MultiValueMap.fromMultiValue(Map.of("field", List.of(values))),
                null,
                Scope.of(Set.of(placeId("1单元"), placeId("2单元"))),
                text -> DIRECTORY.places().stream()
                        .filter(each -> each.name().contains(text))
                        .toList());
    }
}
