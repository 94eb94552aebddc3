package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DigressionPolicyTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3号楼            | STRONG  | REPORT                                         | ANSWER
            找个人来跟我说    | NONE    | INTERRUPTION REPORT                            | INTERRUPT
            评价：要找人才行  | WEAK    | INTERRUPTION                                   | ANSWER
            报修 → 灯不亮    | WEAK    | OTHER_REQUEST SPECIFIC_REQUEST SUBJECT_UNKNOWN | REPLACE
            没听懂 → 漏水了  | NONE    | OTHER_REQUEST SPECIFIC_REQUEST FALLBACK        | REPLACE
            电梯旁边         | STRONG  | OTHER_REQUEST                                  | ANSWER
            对了，5号楼漏水   | STRONG  | OTHER_REQUEST SUBJECT_CHANGE                   | QUEUE
            有照片吗 → 漏水了 | NONE    | OTHER_REQUEST OPTIONAL                         | SKIP
            在哪里 → 漏水了  | NONE    | OTHER_REQUEST                                  | QUEUE
            垃圾桶那边       | WEAK    | OTHER_REQUEST                                  | ANSWER
            5号楼门禁也坏了   | PARTIAL | OTHER_REQUEST BY_THE_WAY                       | QUEUE
            东门下水道堵了    | STRONG  | WHOLE_REPORT REPORT                            | QUEUE
            3号楼，马桶漏的   | STRONG  | WHOLE_REPORT REPORT ADDRESS_FIRST              | ANSWER
            3号楼，门也坏了   | STRONG  | WHOLE_REPORT REPORT ADDRESS_FIRST BY_THE_WAY   | BOTH
            住哪 → 3号楼，漏水 | STRONG  | WHOLE_REPORT HOME ADDRESS_FIRST                | BOTH
            住哪 → 东门灯坏了 | STRONG  | WHOLE_REPORT HOME                              | REPLACE
            """)
    void decidesByTheFitAndTheFacts(
            String example, DigressionPolicy.Fit fit, String facts, DigressionPolicy.Decision decision) {
        assertThat(DigressionPolicy.decide(
                        fit, fact -> List.of(facts.split(" ")).contains(fact.name())))
                .as(example)
                .isEqualTo(decision);
    }
}
