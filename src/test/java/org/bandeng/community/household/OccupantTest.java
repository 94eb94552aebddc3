package org.bandeng.community.household;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            宁A62345 2辆                 | [宁A62345]           | false
            宁AB2345 2                   | [宁AB2345]           | false
            宁A62345-1                   | [宁A62345]           | false
            宁A62345 SUV                 | [宁A62345]           | false
            宁A62345 B区                 | [宁A62345]           | false
            宁 A 623·45                  | [宁A62345]           | false
            宁AD 12345（白）宁A·12345F   | [宁AD12345, 宁A12345F] | false
            宁A62345宁A62346             | [宁A62345, 宁A62346] | false
            粤Z·1234港                   | [粤Z1234港]          | false
            宁A62345 13955550112         | [宁A62345]           | true
            宁A62345 A62346              | [宁A62345]           | true
            宁A623452辆                  | []                   | true
            宁A623452                    | []                   | true
            宁A6234 2辆                  | []                   | true
            """)
    void aPlateEndsBeforeItsRemark(String field, String plates, boolean unreadable) {
        AtomicBoolean reported = new AtomicBoolean();

        assertThat(Vehicles.platesIn(field, () -> reported.set(true))).hasToString(plates);
        assertThat(reported.get()).isEqualTo(unreadable);
    }

    @Test
    void aNumberMayHaveARemark() {
        assertThat(Occupant.of("王芳", "13955550211（微信同号）", "").phones()).containsExactly("13955550211");
    }
}
