package org.bandeng.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.TestProgram;
import org.bandeng.ticket.TicketStatus;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;

/** An administrator who loads the sample month. */
final class SampleOffice {
    static final String PAGE = "/inbox/setup/sample";

    final Clerk admin;
    private final TestProgram program;

    SampleOffice(TestProgram program) throws Exception {
        this.program = program;
        admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
    }

    Document page(String path) throws Exception {
        return Jsoup.parse(admin.get(path).body());
    }

    /** Returns where the click leads. */
    String clicksLoad() throws Exception {
        return admin.fillIn(page(PAGE), PAGE);
    }

    void awaitProgress(int percent) {
        await().until(() -> program.bean(SampleMonthService.class).progress().orElse(100) >= percent);
    }

    void awaitEnd() {
        awaitProgress(50);
        await().until(() -> admin.get(PAGE + "/progress").statusCode() == 204);
    }

    List<Object> column(String query) {
        return program.rows(query).stream()
                .flatMap(row -> row.values().stream())
                .toList();
    }

    /** Fails if a change of the product has made a story take another course. */
    void assertStoriesEndAsWritten() throws Exception {
        List<SampleStory> stories = SampleStory.shipped();
        assertThat(column("select name from ticket join resident r on r.id = resident_id where name <> ''"))
                .containsExactlyInAnyOrderElementsOf(residentsWho(SampleStory.Action.SAYS, stories).stream()
                        .distinct()
                        .filter(name -> !name.equals("米阿姨"))
                        .toList());
        assertThat(column("select name from survey join resident r on r.id = resident_id where score is not null"))
                .containsExactlyInAnyOrderElementsOf(residentsWho(SampleStory.Action.RATES, stories));
        assertThat(column("select distinct status from ticket")).hasSize(TicketStatus.values().length);
        assertThat(column(
                        "select words from ticket where open and (urgent or late_since is not null or due_at < now())"))
                .containsExactly("9号楼3单元门口的台阶裂了一块");
        assertThat(
                        column(
                                "select name from resident where with_staff_since is not null or id in (select resident_id from home_visit_task where done_at is null)"))
                .containsExactly("米阿姨");
        assertThat(column("select status || ' ' || p.closed from topic t join poll p on topic_id = t.id"))
                .containsExactlyInAnyOrder("decided true", "open false");
        assertThat(column("select status from activity")).containsExactlyInAnyOrder("done", "open");
        assertThat(page("/inbox/volunteers").text()).contains("退休电工");
        assertThat(page("/inbox/visits").text()).contains("佟奶奶");
        assertThat(
                        program.value(
                                "select count(*) from survey s join ticket t on t.id = ticket_id where score is not null and opened_at between now() - interval '60 days' and now() - interval '30 days'"))
                .asInstanceOf(InstanceOfAssertFactories.LONG)
                .isGreaterThanOrEqualTo(10);
        assertThat(program.value("select min(at) < now() - interval '25 days' and max(at) <= now() from ticket_event"))
                .isEqualTo(true);
        assertThat(Integer.parseInt(
                        page("/inbox/figures/month").select(".tiles dd").get(0).text()))
                .isGreaterThan(25);
        Document figures = page("/inbox/figures");
        assertThat(Integer.parseInt(
                        figures.select("#period .tiles dd + dd a").getFirst().text()))
                .as("the 30 days before")
                .isGreaterThan(70);
        assertThat(figures.select("#period [data-change=better] dt").eachText()).contains("满意率");
        assertThat(figures.select("#outliers li").eachText())
                .hasSizeBetween(1, 6)
                .startsWith("现在有 1 件已经超时，还没办完");
    }

    private static List<String> residentsWho(SampleStory.Action action, List<SampleStory> stories) {
        return stories.stream()
                .flatMap(story -> story.steps().stream()
                        .filter(step -> step.action() == action)
                        .map(step -> story.resident()))
                .toList();
    }
}
