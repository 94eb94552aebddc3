package org.bandeng.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.community.StaffMember.Role.DISPATCHER;
import static org.bandeng.community.StaffMember.Role.VIEWER;

import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mistakes of another system that look like good calls. */
@Tag(Tags.SLOW)
class ApiMistakesIT {

    private final TestProgram program = TestEnvironment.program();
    private final ApiClient hotline = ApiClient.as(program, DISPATCHER);

    @AfterEach
    void leave() {
        hotline.leave();
    }

    @Test
    void aViewerGetsNoTicket() {
        String ticket = hotline.opens("facilities", "7号楼", "长椅断了");
        String before = hotline.get(ticket).body().toString();
        long viewer = ApiClient.as(program, VIEWER).account().id().value();

        ApiClient.Answer refused = hotline.post(ticket + "/assign", "{'assigneeId':%d}".formatted(viewer));

        assertThat(refused.problem()).isEqualTo("422 invalid assigneeId");
        assertThat(refused.text("/detail")).contains("viewer");
        assertThat(hotline.get(ticket).body()).hasToString(before);
        assertThat(hotline.get("/staff").body().findValuesAsString("id"))
                .contains(String.valueOf(hotline.account().id().value()))
                .doesNotContain(String.valueOf(viewer));
    }

    @ParameterizedTest
    @CsvSource({
        "/tickets?stauts=resolved, unknown-parameter, stauts",
        "/tickets?placeid=1, unknown-parameter, placeid",
        "/tickets?category=lightning, unknown-value, category",
        "/tickets?assigneeId=987654321, unknown-value, assigneeId",
        "/tickets?limit=1&limit=2, repeated-parameter, limit",
        "/places?kind=building, unknown-parameter, kind",
        "/categories?q=1, unknown-parameter, q",
        "/staff?role=handler, unknown-parameter, role"
    })
    void aMistypedFilterIsNamed(String path, String code, String field) {
        ApiClient.Answer answer = hotline.get(path);

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.body().get("warnings")).hasSize(1);
        assertThat(answer.text("/warnings/0/code")).isEqualTo(code);
        assertThat(answer.text("/warnings/0/field")).isEqualTo(field);
        ApiClient.assertFits("QueryWarning", answer.body().at("/warnings/0"));
    }

    @Test
    void aRightFilterGetsNoWarning() {
        assertThat(hotline.get("/tickets?category=lighting&open=true&limit=1")
                        .body()
                        .get("warnings"))
                .isEmpty();
    }
}
