package org.bandeng.sample;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.bandeng.data.RewindableClock;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/** The sample month after a restart, on an awkward date, and with a real account. */
@Tag(Tags.SLOW)
class SampleMonthRestartIT {
    /** Three in the morning, late in the Spring Festival. Not annotated, so that component scanning skips it. */
    static final class HolidayNight {
        @Bean
        @Primary
        RewindableClock holidayClock() {
            return new RewindableClock(TestTime.runningFrom(Instant.parse("2026-02-21T19:00:00Z")));
        }
    }

    @Test
    void anInterruptedLoadCanBeRepeated() throws Exception {
        Path data = PreparedData.directory();
        try (TestProgram program = TestProgram.start(data)) {
            SampleOffice office = new SampleOffice(program);
            office.clicksLoad();
            office.awaitProgress(5);
        }
        try (TestProgram program = TestProgram.start(data, List.of(HolidayNight.class))) {
            assertThat(program.rows("select id from resident")).isEmpty();

            SampleOffice office = new SampleOffice(program);
            office.clicksLoad();
            office.awaitEnd();
            office.assertStoriesEndAsWritten();
        }
    }

    @Test
    void isRefusedWithARealAccount() throws Exception {
        SampleOffice office = new SampleOffice(TestEnvironment.program());

        assertThat(office.page("/inbox").select("#sample-offer")).isEmpty();
        assertThat(office.clicksLoad()).endsWith("sample-real");
    }
}
