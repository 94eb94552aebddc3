package org.bandeng.activity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.bandeng.data.ValidationException;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

@Tag(Tags.SLOW)
class DutyServiceTest {

    private final ActivityRepository activities = mock();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            09:00 | 17:00 | 16:00 | 2026-11-24
            09:00 | 17:00 | 18:00 | 2026-11-25
            22:00 | 06:00 | 03:00 | 2026-11-23
            22:00 | 06:00 | 10:00 | 2026-11-24
            22:00 | 06:00 | 23:00 | 2026-11-24
            18:00 | 00:00 | 23:00 | 2026-11-24
            """)
    void aShiftIsListedUntilItEnds(String start, String end, String now, LocalDate first) {
        when(activities.signUps(anyLong())).thenReturn(Flux.empty());
        when(activities.shifts(anyLong(), any())).thenReturn(Flux.empty());
        DutyService service = new DutyService(activities, mock(), mock(), mock(), clock(now));
        assertThat(service.shifts(duty(start, end)).map(Shift::day).blockFirst())
                .isEqualTo(first);
    }

    @Test
    void aDutyMayEndAfterMidnight() {
        when(activities.insert(any(), any(), any())).thenReturn(Mono.empty());
        StepVerifier.create(announce(duty("22:00", "06:00"))).verifyComplete();
    }

    @Test
    void aDutyWithoutLengthIsRefused() {
        assertThatThrownBy(() -> announce(duty("22:00", "22:00")).block()).isInstanceOf(ValidationException.class);
    }

    private Mono<Activity> announce(Activity duty) {
        return new ActivityService(activities, mock(), mock(), mock(), mock(), mock(), mock(), clock("10:00"))
                .announce(duty);
    }

    private static Clock clock(String time) {
        return Clock.fixed(onTuesday(time), ZoneOffset.ofHours(8));
    }

    private static Instant onTuesday(String time) {
        return Instant.parse("2026-11-24T" + time + ":00+08:00");
    }

    private static Activity duty(String start, String end) {
        return new Activity(
                1,
                Activity.Kind.DUTY,
                Activity.Status.OPEN,
                "巡逻",
                "",
                null,
                "",
                onTuesday(start),
                onTuesday(end),
                null,
                List.of("周一", "周二", "周三"),
                List.of(1, 1, 1),
                false,
                null,
                "",
                null,
                null,
                0,
                0,
                "");
    }
}
