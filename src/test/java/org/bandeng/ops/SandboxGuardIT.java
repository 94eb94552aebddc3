package org.bandeng.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.bandeng.ops.backup.EarlierReleasesIT;
import org.bandeng.ops.backup.ReleaseSample;
import org.bandeng.ops.backup.SampleStores;
import org.bandeng.support.Clerk;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real installation is started without its WeChat variables. */
@Tag(Tags.SLOW)
class SandboxGuardIT {

    private static final String REFUSAL = "belong to a real official account";

    @Test
    void anAccountWithoutResidentsIsRemembered() throws Exception {
        Path data = PreparedData.directory();
        try (TestProgram real = TestProgram.start(data, TestEnvironment.arguments())) {
            assertThat(new Clerk(real).get("/simulator").statusCode()).isEqualTo(404);
            real.rows("delete from account_rights");
        }

        assertThatThrownBy(() -> TestProgram.start(data).close()).hasStackTraceContaining(REFUSAL);
    }

    @Test
    void theFirstReleasesResidentsShowARealAccount() throws Exception {
        ReleaseSample first = ReleaseSample.all().get(0);
        try (SampleStores stores = new SampleStores()) {
            first.loadInto(stores);
            assertThatThrownBy(() -> EarlierReleasesIT.start(first, stores, "--bandeng.wechat.app-id=")
                            .close())
                    .hasStackTraceContaining(REFUSAL);
        }
    }
}
