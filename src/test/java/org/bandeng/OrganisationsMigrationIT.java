package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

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

/** The update derives organisations from the offices' names that 0.7.0 has stored. */
@Tag(Tags.UPDATES)
class OrganisationsMigrationIT {
    private static final String STORED = """
            insert into place (id, parent_id, kind, name, office) overriding system value values
                (1, null, 'compound', '北苑', '长庆物业'), (2, 1, 'building', '1号楼', null), (3, 1, 'building', '2号楼', '无物业'),
                (4, null, 'compound', '家属院', null), (5, 4, 'building', '1号楼', '无物业'), (6, null, 'compound', '老街', '石油社区居委会');
            insert into resident (id, open_id, account) overriding system value values (1, 'o1', 'gh');
            insert into staff (name, role, invitation, invited_until) values ('韩经理', 'steward', 'hash', '2027-01-15 12:00Z');
            insert into ticket (id, number, resident_id, category, title, summary, words, place_id, place_text, urgent, status, level, office,
                                due_at, resolve_by, version, opened_at, updated_at) overriding system value
            select id, 1000 + id, 1, category, '', '', '', 2, '', false, 'dispatched', level, office, now(), now(), 2, now(), now()
            from (values (1, 'lighting', 'compound', '长庆物业'), (2, 'lighting', 'community', '社区服务中心'),
                         (3, 'property-mgmt', 'community', '社区服务中心'), (4, 'property-mgmt', 'compound', '长庆物业'),
                         (5, 'noise', 'building', '红管家'), (6, 'lighting', 'compound', '物业处')) t (id, category, level, office);
            insert into ticket_event (ticket_id, version, type, actor, note, at, category, title, place_text, status, level, office)
            select id, v, 'dispatch', 'system', '', now(), category, '', '', status, level, case when v = 1 and id < 5 then '长庆物业' else office end
            from ticket, generate_series(1, 2) v;
            """;

    private static Connection database;

    @BeforeAll
    static void migrate() throws Exception {
        database = TestEnvironment.program().openDatabase();
        migrateTo("97");
        database.setSchema("organised");
        try (Statement statement = database.createStatement()) {
            statement.execute(STORED);
        }
        migrateTo("latest");
    }

    private static void migrateTo(String version) {
        Flyway.configure()
                .configuration(TestEnvironment.program().bean(Flyway.class).getConfiguration())
                .schemas("organised")
                .target(version)
                .load()
                .migrate();
    }

    @AfterAll
    static void dropSchema() throws Exception {
        try (Connection closing = database;
                Statement statement = closing.createStatement()) {
            statement.execute("drop schema organised cascade");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            id, name, kind, checked from organisation | (1,,community,t) (2,长庆物业,company,f) (3,无物业,company,f) (4,石油社区居委会,community,f)
            hash, valid_until = '2027-01-15 12:00Z', issuer_id from link_code | (hash,t,)
            id, organisation_at(id) from place | (1,2) (2,2) (3,3) (4,) (5,) (6,4)
            id, organisation_id, company_id, about_company from ticket | (1,2,2,f) (2,,2,f) (3,,,t) (4,2,2,f) (5,,,f) (6,,2,f)
            id, office from ticket where id in (2, 5) | (2,社区服务中心) (5,红管家)
            ticket_id, min(organisation_id) from ticket_event where version = 2 group by 1 | (1,2) (2,) (3,) (4,2) (5,) (6,2)
            name, employer_id from staff | (韩经理,)
            """)
    void organisationsComeFromTheOfficesNames(String query, String expected) throws Exception {
        try (Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(
                        "select string_agg(r::text, ' ' order by r::text) from (select " + query + ") r")) {
            rows.next();
            assertThat(rows.getString(1)).isEqualTo(expected);
        }
    }
}
