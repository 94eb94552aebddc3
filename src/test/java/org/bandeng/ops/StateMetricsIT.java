package org.bandeng.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Test;

class StateMetricsIT {

    private final TestProgram program = TestEnvironment.program();

    @Test
    void aReportAppearsInTheGaugeOfItsStatus() {
        TestResident.of(program).reports("9号楼1单元楼道灯坏了");

        program.bean(StateMetrics.class).count().block();

        MeterRegistry meters = program.bean(MeterRegistry.class);
        assertThat(meters.get("bandeng.tickets")
                        .tag("status", "dispatched")
                        .gauge()
                        .value())
                .isPositive();
        assertThat(meters.find("bandeng.tickets.overdue").gauges()).hasSize(1);
    }
}
