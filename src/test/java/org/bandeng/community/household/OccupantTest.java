package org.bandeng.community.household;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OccupantTest {

    @Test
    void aLineWithoutVehiclesIsStillRead() {
        assertThat(Occupant.fromLine("张三\t13800000001\t独居")).isEqualTo(Occupant.of("张三", "13800000001", "独居"));
    }

    @Test
    void aNewPlateReplacesOnlyThePlate() {
        Occupant zhang = Occupant.of("张三", "13800000001", "");
        Occupant newer = Occupant.of("张三", "", "").with(Vehicles.of("宁A22222", ""));

        assertThat(Occupant.update(List.of(zhang.with(Vehicles.of("宁A11111", "B23"))), List.of(newer)))
                .containsExactly(zhang.with(Vehicles.of("宁A22222", "B23")));
    }

    @ParameterizedTest
    @CsvSource({"B区23号,b-023,true", "地库B23车位,B23,true", "B1层23号,B1-23,true", "B1-23,B123,false", "A23,B23,false"})
    void aBayHasSeveralSpellings(String one, String other, boolean same) {
        assertThat(SearchKey.bay(one).equals(SearchKey.bay(other))).isEqualTo(same);
    }
}
