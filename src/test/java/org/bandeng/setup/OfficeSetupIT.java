package org.bandeng.setup;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;

/** One step of the guide, without a browser. {@link SetupGuideIT} takes them all. */
class OfficeSetupIT {

    private static final String GUIDE = "/inbox/setup";
    private static final String OFFICE = GUIDE + "/office";

    private final TestProgram program = TestEnvironment.program();
    private final Clerk admin = new Clerk(program);

    @Test
    void theBotGivesTheNumberThatTheOfficeHasEntered() throws Exception {
        admin.logIn("admin", Staff.PASSWORD);
        assertThat(page(GUIDE).select(".setup-todo").eachAttr("id")).contains("step-name");

        admin.fillIn(page(OFFICE), OFFICE, "speaker=both", "phone=0551-65550123");

        assertThat(page(GUIDE).select(".setup-todo").eachAttr("id"))
                .contains("step-hours")
                .doesNotContain("step-name");
        assertThat(TestResident.of(program).says("社区电话是多少")).contains("幸福里社区的电话：0551-65550123");
    }

    private Document page(String path) throws Exception {
        return Jsoup.parse(admin.get(path).body());
    }
}
