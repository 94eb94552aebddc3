package org.bandeng.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.directory.WrittenAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NumberingTest {

    @ParameterizedTest
    @ValueSource(strings = {"3", "03", "3.0", "３", "3栋", "3幢", "3#", "#3", "3#楼", "3 号楼", "三号楼", "叁號樓", "第三栋"})
    void allSpellingsAreOneBuilding(String written) {
        assertThat(Numbering.BUILDING.spell(written)).isEqualTo("3号楼");
    }

    @ParameterizedTest
    @CsvSource({"BUILDING, 综合楼, 综合楼", "BUILDING, 3号院, 3号院", "UNIT, 十二单元, 12单元", "UNIT, 2门, 2单元", "ROOM, 0501室, 501"})
    void spellsOnlyNumbers(Numbering numbering, String written, String spelt) {
        assertThat(numbering.spell(written)).isEqualTo(spelt);
    }

    @ParameterizedTest
    @CsvSource({
        "翠竹苑13号楼2单元101室, 翠竹苑, 13号楼, 2单元, 101",
        "翠竹苑十三栋二单元, 翠竹苑, 十三栋, 二单元, ''",
        "14号院3号楼, 14号院, 3号楼, '', ''",
        "3-2-101, '', 3, 2, 101",
        "3栋-501, '', 3栋, '', 501"
    })
    void cutsAnAddress(String text, String compound, String building, String unit, String room) {
        assertThat(WrittenAddress.parse(text)).contains(new WrittenAddress(compound, building, unit, room));
    }

    @ParameterizedTest
    @ValueSource(strings = {"3-2", "1-13号楼", "1、12号楼", "一至十二号楼", "1号楼、2号楼", "1栋 2栋", "人民路12号"})
    void aListOrAStreetIsNoAddress(String text) {
        assertThat(WrittenAddress.parse(text)).isEmpty();
    }
}
