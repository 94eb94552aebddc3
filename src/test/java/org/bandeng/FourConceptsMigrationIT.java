package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.ClassPathResource;

/** An office that used the thirteen earlier concepts keeps its data. */
@Tag(Tags.UPDATES)
class FourConceptsMigrationIT {

    private static Connection database;

    @BeforeAll
    static void migrate() throws Exception {
        database = TestEnvironment.program().openDatabase();
        migrateTo("27");
        database.setSchema("upgraded");
        try (Statement statement = database.createStatement()) {
            statement.execute(new ClassPathResource("db/version-27.sql").getContentAsString(StandardCharsets.UTF_8));
        }
        migrateTo("latest");
    }

    private static void migrateTo(String version) {
        Flyway.configure()
                .configuration(TestEnvironment.program().bean(Flyway.class).getConfiguration())
                .schemas("upgraded")
                .target(version)
                .load()
                .migrate();
    }

    @AfterAll
    static void dropSchema() throws Exception {
        try (Connection closing = database;
                Statement statement = closing.createStatement()) {
            statement.execute("drop schema upgraded cascade");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                id, title, status, closed from topic | (11,装路灯,open,f) (12,装在哪里,open,f) (13,板凳会,done,f) (14,墙裂了,open,t)
                kind, content from topic_entry where topic_id > 12 | (minutes,灯太暗) (minutes,赔偿：4000) (offer,赔偿：5000) (terms,赔4000)
                role, name, confirmed from topic_participant where topic_id > 12 | (attendee,张阿姨,f) (party,李女士,t)
                options, origin from poll_ballot | ({1},幸福里3号楼1单元501) ({2},幸福里3号楼)
                extract(day from accepted_at), extract(day from resolved_at) from ticket | (1,4)
                poll_id, household from poll_voter | (1,3:501) (2,3:501)
                topic_id, ticket_number, content from topic_action_item | (11,1013,装六盏灯)
                kind, title, slots from activity where kind <> 'works' | (duty,会客厅,{周三}) (event,服务日,{理发})
                title, ticket_number from activity join activity_ticket on id = activity_id | (修屋顶,1013)
                activity_id, name from activity_sign_up | (102,幸福里3号楼1单元501) (104,幸福里3号楼1单元501)
                day, status from activity_shift | (2030-01-02,planned)
                skills, minutes from volunteer join volunteer_assignment using (resident_id) | (修家电,90)
                status, name from visit join job on subject_id = id and name like 'visit%' | (waiting,visit-silence)
                (due_at at time zone 'Asia/Shanghai')::date from job where name = 'visit-weekly' | (2030-01-09)
                """)
    void theDataIsKept(String query, String expected) throws Exception {
        try (Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(
                        "select string_agg(r::text, ' ' order by r::text collate \"C\") from (select " + query
                                + ") r")) {
            rows.next();
            assertThat(rows.getString(1)).isEqualTo(expected);
        }
    }
}
