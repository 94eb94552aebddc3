package org.bandeng.account.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.support.Clerk;
import org.bandeng.support.ConsoleCapture;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(ConsoleCapture.class)
@Tag(Tags.SLOW)
class ErrorLoggingIT {

    private final TestProgram program = TestEnvironment.program();

    @Test
    void aFailedPageIsLoggedWithoutItsAddress(ConsoleCapture.Output log) throws Exception {
        Clerk clerk = new Clerk(program);
        clerk.logIn("admin", Staff.PASSWORD);
        program.rows("alter table ticket rename column search to search_away");
        try {
            assertThat(clerk.get("/inbox?text=13912345678").statusCode()).isEqualTo(500);
        } finally {
            program.rows("alter table ticket rename column search_away to search");
        }

        assertThat(log.all()).contains("GET /inbox failed").doesNotContain("13912345678");
    }
}
