package org.bandeng;

import java.time.Clock;
import java.time.ZoneId;
import org.bandeng.data.RewindableClock;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Provides the single clock, in the community's time zone. All code uses it, so tests can control time. */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
class ClockConfiguration {

    @Bean
    RewindableClock clock(@Value("${bandeng.zone}") ZoneId zone) {
        return new RewindableClock(Clock.system(zone));
    }
}
