package org.bandeng.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.ops.privacy.ErasureService;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** A question about danger that stays unanswered reaches the person on duty, once. */
class DangerQuestionIT extends TownStories {

    private static final String DOUBTFUL = "楼下烧烤摊天天冒烟没人管";

    @Test
    void thePersonOnDutyGetsTheWordsAfterTwoMinutes() {
        assertThat(livingAt("5号楼3单元201").says(DOUBTFUL)).contains("119", "有没有人有危险");

        assertThat(pushesAfter(Duration.ofSeconds(100))).isEmpty();
        assertThat(pushesAfter(Duration.ofSeconds(25))).hasSize(1);
        assertThat(hears(fitterZhao, "可能有危险")).contains(DOUBTFUL, "5号楼3单元201");
        assertThat(pushesAfter(Duration.ofMinutes(10))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"好的", "谢谢", "5号楼3单元"})
    void anyOtherReplyIsNoAnswer(String reply) throws Exception {
        TestResident resident = livingAt("5号楼3单元201");
        resident.says(DOUBTFUL);
        resident.says(reply);

        assertThat(pushesAfter(Duration.ofMinutes(3)))
                .singleElement()
                .asString()
                .contains(DOUBTFUL, reply);
        assertThat(page("/inbox").select("[data-reason=DANGER]")).hasSize(1);
    }

    @Test
    void anotherReportIsNotQuoted() {
        TestResident resident = livingAt("5号楼3单元201");
        resident.says(DOUBTFUL);
        resident.says("另外7号楼1单元301半夜打麻将吵得睡不着");

        assertThat(pushesAfter(Duration.ofMinutes(3)))
                .singleElement()
                .asString()
                .contains(DOUBTFUL)
                .doesNotContain("打麻将");
    }

    @Test
    void askingAgainBringsNoSecondPush() {
        TestResident resident = livingAt("5号楼3单元201");
        resident.says(DOUBTFUL);
        assertThat(pushesAfter(Duration.ofMinutes(3))).hasSize(1);

        assertThat(resident.says("好的")).contains("有没有人有危险");

        assertThat(pushesAfter(Duration.ofMinutes(3))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"不是", "没有，是在做饭", "是"})
    void anAnswerStopsThePush(String answer) {
        TestResident resident = livingAt("5号楼3单元201");
        resident.says(DOUBTFUL);
        resident.says("好的");
        resident.says(answer);

        assertThat(pushesAfter(Duration.ofMinutes(3))).isEmpty();
    }

    @Test
    void theLaterPiecesOfAStoryComeInTheSamePush() {
        TestResident resident = livingAt("5号楼3单元201");
        resident.says("去年小区着过两次火");
        resident.says("消防车都进不来");

        assertThat(resident.says("万一再着火怎么办")).doesNotContain("有没有人有危险");

        assertThat(pushesAfter(Duration.ofMinutes(3)))
                .singleElement()
                .asString()
                .contains("消防车都进不来", "万一再着火怎么办");
    }

    @ParameterizedTest
    @CsvSource({"消防车根本进不来, 0", "楼道里好像有股糊味, 1"})
    void afterADenialOnlyAFurtherDangerIsPushed(String piece, int pushes) {
        TestResident resident = livingAt("5号楼3单元201");
        resident.says("去年小区着过两次火");
        resident.says("消防车都进不来");
        resident.says("不是");

        assertThat(resident.says(piece)).doesNotContain("有没有人有危险");

        assertThat(pushesAfter(Duration.ofMinutes(3))).hasSize(pushes);
    }

    @Test
    void withoutAPlaceTheOfficeIsToldButNoViewer() {
        TestResident viewer = linked(program.bean(StaffRepository.class)
                .add("viewer", "周明", StaffMember.Role.VIEWER, "{noop}never-used")
                .map(StaffMember::name)
                .block());
        TestResident.of(program).says("作业辅导得我想跳楼");

        pushesAfter(Duration.ofMinutes(3));

        assertThat(hears(convenor, "可能有危险")).contains("想跳楼", "没有登记");
        assertThat(program.rows("select 1 from message where content like '%想跳楼%' and resident_id = " + idOf(viewer)))
                .isEmpty();
    }

    @Test
    void erasingTheResidentErasesThePush() {
        TestResident resident = livingAt("5号楼3单元201");
        resident.says(DOUBTFUL);
        pushesAfter(Duration.ofMinutes(3));
        hears(fitterZhao, "可能有危险");

        program.bean(ErasureService.class)
                .erase(new ResidentId(Long.parseLong(idOf(resident))))
                .block();

        assertThat(pushesAfter(Duration.ZERO)).containsExactly("");
    }

    /** Runs the job twice at once, as two instances would, and returns the texts of all its pushes. */
    private static List<String> pushesAfter(Duration time) {
        program.pauseJobs();
        clock.goOn(time);
        DangerQuestionJob job = program.bean(DangerQuestionJob.class);
        Mono.when(job.run(), job.run()).block();
        program.resumeJobs();
        return program.rows("select content from message where notice = 'work-danger-unanswered'").stream()
                .map(row -> (String) row.get("content"))
                .toList();
    }
}
