package org.bandeng.publishing;

import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import lombok.RequiredArgsConstructor;
import lombok.With;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.Sql;
import org.bandeng.dialog.yaml.DialogFiles;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores every published version of each dialog file, with its publisher and time. */
@Repository
@DependsOnDatabaseInitialization
@RequiredArgsConstructor
public class DialogVersionRepository {

    private final Sql sql;
    private final StaffRepository staff;
    private final Clock clock;

    /**
     * A published version.
     *
     * @param staff who published it on a page; empty if it was saved in the folder
     */
    public record Version(
            long id,
            String file,
            String revision,
            String content,
            Instant at,
            @With String staff,
            String note) {}

    /** Stores the texts, by file name, that differ from their latest versions. Returns how many were stored. */
    public Mono<Long> storeIfChanged(Map<String, String> texts, @Nullable StaffId publisher, String note) {
        Map<String, String> ordered = new TreeMap<>(texts);
        return sql.update(
                """
                insert into dialog_version (file, revision, content, published_at, staff_id, note)
                select file, revision, content, $4, $5, $6 from unnest($1::text[], $2::text[], $3::text[]) as next(file, revision, content)
                where revision is distinct from (select v.revision from dialog_version v where v.file = next.file order by v.id desc limit 1)""",
                ordered.keySet(),
                ordered.values().stream().map(DialogFiles::revision).toList(),
                ordered.values(),
                clock.instant(),
                publisher,
                note);
    }

    /** The versions of a file, the latest first. */
    public Flux<Version> findByFile(String file, int limit) {
        return staff.names()
                .flatMapMany(names -> sql.query(Row.class, """
                        select v.*, v.published_at as at, '' as staff from dialog_version v where v.file = $1 order by v.id desc limit $2""", file, limit)
                        .map(row -> row.version.withStaff(names.getOrDefault(row.staffId, ""))));
    }

    private record Row(Version version, @Nullable StaffId staffId) {}

    /** Returns the versions that open conversations may still use, latest first. */
    Flux<Version> activeSince(Instant since) {
        return sql.query(Version.class, """
                        select v.*, v.published_at as at, '' as staff from dialog_version v where v.published_at >= $1
                        or v.id in (select max(id) from dialog_version where published_at < $1 group by file)
                        order by v.id desc""", since);
    }

    /** Returns the latest published text of each file. */
    Mono<Map<String, String>> latest(Collection<String> files) {
        return sql.query(Version.class, """
                        select v.*, v.published_at as at, '' as staff from dialog_version v where v.id in (select max(id) from dialog_version group by file)""")
                .filter(version -> files.contains(version.file()))
                .collectMap(Version::file, Version::content);
    }

    /** The files that were ever published on a page. */
    public Flux<String> writtenByStaff() {
        return sql.query(
                String.class, "select distinct file from dialog_version where staff_id is not null order by file");
    }
}
