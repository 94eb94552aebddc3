package org.bandeng.directory.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.directory.importer.Readings.read;
import static org.bandeng.directory.importer.Readings.warnings;

import org.bandeng.community.PeopleFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StaffPhonesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            13955550112.0               | 13955550112      | ''
            13955550112.00              | 13955550112      | ''
            1.3955550112E10             | 13955550112      | ''
            1.395555011200e+10          | 13955550112      | ''
            13,955,550,112              | 13955550112      | ''
            0951-5550125.0              | 09515550125      | ''
            13955550112转8              | 13955550112转8   | ''
            13955550112.0/13955550113.0 | 13955550112      | further ones are left out
            13955550211（微信同号）     | 13955550211      | ''
            13955550211(值班，夜间)     | 13955550211      | → 13955550211
            1.39556E+10                 | ''               | Excel has shortened
            1.39556E10                  | ''               | Excel has shortened
            13955550112.5               | ''               | the number of 王芳 is left out
            13955550112(2)              | ''               | the number of 王芳 is left out
            """)
    void aCellGivesTheRightNumberOrNone(String cell, String stored, String told) {
        DirectoryReader.Result result = read("姓名,职务,电话¶王芳,红管家,\"" + cell + "\"");

        assertThat(result.completeRows().people()).map(PeopleFile.Row::phone).containsExactly(stored);
        assertThat(warnings(result)).contains(told);
    }
}
