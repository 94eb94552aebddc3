package org.bandeng.setup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.CommunityProperties;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.data.Settings;
import org.bandeng.data.Sql;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds what the sandbox has left. It reads the tables of several features. */
@Repository
@RequiredArgsConstructor
public class SandboxDataRepository {

    /** The openids of the simulated phones begin with this. */
    static final String SIMULATED = "oSandbox";

    /** The setting that lists the ids of the sample month's activities, to which outages belong. */
    static final String SAMPLE_ACTIVITIES = "setup.sample-outages";

    /** The setting that lists the ids of those whom the sample month visits. */
    static final String SAMPLE_VISITS = "setup.sample-visits";

    private static final String REAL_RESIDENTS =
            "select id from resident where (followed or account <> '') and not starts_with(open_id, '" + SIMULATED
                    + "')";

    private static final List<String> ENTERED =
            List.of("broadcast", "announcement", "visit_recipient", "activity", "topic", "resident");

    /** The tickets that staff have registered belong to callers and offices. Other residents may stand for a colleague. */
    private static final String REPORTERS = " where open_id ~ '^(caller-|erased-|" + SIMULATED + ")'";

    private final Sql sql;
    private final Settings settings;
    private final CommunityProperties community;
    private final List<String> demoPlaces = firstColumn("demo.csv");
    private final String demoCompound = demoPlaces.get(0);
    private final List<String> demoPeople = firstColumn("demo-people.csv");

    /** Whether anybody has written to a real account. */
    Mono<Boolean> hasRealResidents() {
        return sql.queryFirst(
                Boolean.class, "select exists (select 1 from resident where account not in ('', 'gh_sandbox'))");
    }

    public Mono<SandboxData> find() {
        return residents(SIMULATED)
                .flatMap(simulated -> demo().flatMap(demo -> simulated.isEmpty() && !demo.isPresent()
                        ? Mono.just(new SandboxData(simulated, 0, List.of(), Map.of(), 0, demo))
                        : find(simulated, demo)));
    }

    /** Finds only what belongs to the residents of the sample month. */
    Mono<SandboxData> findSample() {
        return residents(SandboxCleanup.SAMPLE_OPEN_ID).flatMap(sample -> find(sample, SandboxData.Demo.NONE));
    }

    /** Returns the ids that a setting lists. These rows of the sample month belong to no resident. */
    List<Long> sampleIds(String setting) {
        return Stream.of(settings.get(setting).split(" "))
                .filter(id -> !id.isEmpty())
                .map(Long::valueOf)
                .toList();
    }

    private Mono<List<Long>> residents(String openIdPrefix) {
        return ids("select id from resident where starts_with(open_id, $1)", openIdPrefix);
    }

    private Mono<SandboxData> find(List<Long> simulated, SandboxData.Demo demo) {
        Mono<Long> tickets = sql.queryFirst(
                Long.class, "select count(*) from ticket where resident_id = any($1::bigint[])", simulated);
        Mono<List<Long>> proposals = ids("""
                with voice as (select topic_id, resident_id from topic_entry union select topic_id, resident_id from topic_participant)
                select topic_id from topic_participant where role = 'proposer' and resident_id = any($1::bigint[])
                except select topic_id from voice where resident_id in (""" + REAL_RESIDENTS + ")", simulated);
        Mono<Long> all = sql.queryFirst(Long.class, """
                select (select count(*) from ticket) + (select count(*) from topic) + (select count(*) from activity)
                    + (select count(*) from announcement)
                    + (select count(*) from visit_recipient)""");
        return Mono.zip(tickets, proposals, entered(), all)
                .map(found -> new SandboxData(
                        simulated,
                        found.getT1(),
                        found.getT2(),
                        found.getT3(),
                        found.getT3().isEmpty()
                                ? 0
                                : found.getT4()
                                        - found.getT1()
                                        - found.getT2().size()
                                        - sampleIds(SAMPLE_ACTIVITIES).size()
                                        - sampleIds(SAMPLE_VISITS).size(),
                        demo));
    }

    private Mono<Map<String, List<Long>>> entered() {
        return ids(REAL_RESIDENTS + " limit 1")
                .flatMapIterable(real -> real.isEmpty() ? ENTERED : List.<String>of())
                .concatMap(table -> ids("select id from " + table + (table.equals("resident") ? REPORTERS : ""))
                        .map(ids -> Map.entry(table, ids)))
                .collectMap(Map.Entry::getKey, Map.Entry::getValue);
    }

    /** A real compound may have the demo's name, but then it does not have most of the demo's people too. */
    private Mono<SandboxData.Demo> demo() {
        if (!community.importFiles().isEmpty()
                || !settings.get(OfficeSettings.DEMO_SETTLED).isEmpty()) {
            return Mono.just(SandboxData.Demo.NONE);
        }
        return ids("select id from staff where username is null and name = any($1)", demoPeople)
                .filter(people -> people.size() > demoPeople.size() / 2)
                .flatMap(people -> ids("""
                        with recursive inside as (select id from place where parent_id is null and name = $1
                            union select p.id from place p, inside i where p.parent_id = i.id)
                        select id from inside join place using (id) order by parent_id nulls first""", demoCompound)
                        .filter(places -> !places.isEmpty())
                        .flatMap(places -> demo(places, people)))
                .defaultIfEmpty(SandboxData.Demo.NONE);
    }

    private Mono<SandboxData.Demo> demo(List<Long> places, List<Long> people) {
        Mono<List<Long>> madeUp = ids("""
                select id from staff where id = any($1::bigint[])
                except select staff_id from post where place_id is null or place_id <> all($2::bigint[])
                except select id from staff where resident_id in (""" + REAL_RESIDENTS + ")", people, places);
        Mono<List<Long>> confined = ids("""
                select staff_id from staff_scope group by staff_id having bool_and(coalesce(place_id, 0) = any($1::bigint[]))
                except select id from staff where role = 'admin' or left_at is not null""", places);
        Mono<Boolean> inhabited = sql.queryFirst(Boolean.class, """
                with real_resident as (%s)
                select exists (select 1 from resident where home_id = any($1::bigint[]) and id in (table real_resident))
                    or exists (select 1 from ticket where place_id = any($1::bigint[]) and resident_id in (table real_resident))
                    or exists (select 1 from flat where door_id = any($1::bigint[]))""".formatted(REAL_RESIDENTS), places);
        return Mono.zip(madeUp, confined, inhabited)
                .map(found -> new SandboxData.Demo(
                        demoCompound,
                        places,
                        found.getT1(),
                        found.getT2(),
                        found.getT3() || places.size() > demoPlaces.size()));
    }

    /** Returns the files of the residents' pictures and voice messages. */
    Flux<String> mediaFiles(List<Long> residents) {
        return sql.query(
                String.class,
                "select file from media where resident_id = any($1::bigint[]) and file is not null",
                residents);
    }

    private Mono<List<Long>> ids(String query, Object... parameters) {
        return sql.query(Long.class, query, parameters).collectList();
    }

    private static List<String> firstColumn(String file) {
        try {
            return new ClassPathResource("community/" + file)
                    .getContentAsString(StandardCharsets.UTF_8)
                    .lines()
                    .skip(1)
                    .map(line -> line.substring(0, line.indexOf(',')))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("The packaged %s cannot be read".formatted(file), e);
        }
    }
}
