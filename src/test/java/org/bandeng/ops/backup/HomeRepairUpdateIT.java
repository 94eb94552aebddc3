package org.bandeng.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.TimeUnit;
import org.bandeng.ops.SampleStory;
import org.bandeng.support.Tags;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Updates an office of 0.7.0, whose rules for the facilities are older than the script for repairs in a flat. */
@Tag(Tags.UPDATES)
class HomeRepairUpdateIT {

    private static final String ROUTE = """
              - for: [facilities]
                level: community
            """;

    private static final String TRADES_AND_ANSWERS = """
            answers:
              - for: [facilities]
                cost: 公共部位的维修不收钱。
                be-at-home: 不用留人，师傅不进屋。
            trades:
              facilities: [陈秀英]
            """;

    private static final String AFTER_THE_UPDATE = """
            says bench 东门的长椅断了 => 登记好了
            says bench 要钱吗 => 公共部位的维修不收钱
            says flat 3号楼2单元502我家衣柜的柜门掉了 => 登记好了
            says flat 要钱吗 => 费用我说不准
            says flat 家里要留人吗 => 家里用不用留人，要问
            sql select concat_ws(' ', t.category, t.level, s.name) from ticket t left join staff s on s.id = t.assignee_id \
            order by t.id desc limit 2 => [home-repair community 陈秀英, facilities community 陈秀英]
            """;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES) // It starts the program, which trains on the office's edits.
    void aFlatGetsThePeopleOfTheFacilitiesButNotTheirAnswers() throws Exception {
        ReleaseSample sample = new ReleaseSample(Path.of("src/test/resources/releases/07-9627f1b0"));
        try (SampleStores stores = new SampleStores()) {
            sample.loadInto(stores);
            Path routing = stores.dialogs().resolve("routing.yaml");
            Files.writeString(
                    routing,
                    Files.readString(routing).replace("  - for: [noise", ROUTE + "  - for: [noise")
                            + TRADES_AND_ANSWERS);

            Path people = Files.writeString(
                    Files.createDirectories(stores.data()).resolve("people.csv"),
                    "name,role,scope,rank,duty\n赵师傅,综合维修,,1,\n陈秀英,红管家,,1,\n");

            try (TestProgram program =
                    EarlierReleasesIT.start(sample, stores, "--bandeng.community.import=" + people)) {
                new SampleStory(
                                program.address(),
                                program.bean(Clock.class),
                                stores,
                                sample.pairs(ReleaseSample.VALUES))
                        .play(AFTER_THE_UPDATE.lines().toList());
            }

            assertThat(routing).content().contains(ROUTE, TRADES_AND_ANSWERS, "job-limit: 12", "home-repair");
        }
    }
}
