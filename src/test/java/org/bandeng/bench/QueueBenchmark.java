package org.bandeng.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestTime;
import org.bandeng.ticket.TicketListBenchmark;

/** Asks for the queue and for an empty page in turns, and prints their medians. The arguments are the numbers of all tickets and of open ones. */
public final class QueueBenchmark {

    private static final int ROUNDS = 200;

    private QueueBenchmark() {}

    public static void main(String[] arguments) throws Exception {
        try (TestProgram program = TestProgram.start(
                TestEnvironment.temporary(),
                List.of(TestTime.Real.class),
                "--bandeng.job-interval=1h",
                "--spring.r2dbc.pool.max-size=10")) {
            TicketListBenchmark.fill(
                    program,
                    program.bean(StaffRepository.class).all().blockFirst().id(),
                    Integer.parseInt(arguments[0]),
                    Integer.parseInt(arguments[1]));
            Clerk clerk = new Clerk(program);
            clerk.logIn("admin", Staff.PASSWORD);
            Map<String, List<Long>> times = new LinkedHashMap<>();
            for (int round = 0; round < ROUNDS; round++) {
                for (String page : List.of(
                        "/inbox/settings",
                        "/inbox",
                        "/inbox?view=mine",
                        "/inbox?view=unassigned",
                        "/inbox?view=all",
                        "/inbox?view=overdue",
                        "/inbox?text=电梯",
                        "/inbox/alerts")) {
                    long start = System.nanoTime();
                    assertThat(clerk.get(page).statusCode()).isEqualTo(200);
                    times.computeIfAbsent(page, key -> new ArrayList<>()).add(System.nanoTime() - start);
                }
            }
            // The first half warms up.
            times.forEach((page, all) -> System.out.printf(
                    "%-26s %6.1f ms%n",
                    page, all.stream().skip(ROUNDS / 2).sorted().toList().get(ROUNDS / 4) / 1e6));
        }
        System.exit(0);
    }
}
