package org.bandeng.directory.importer;

import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Stores the digests by which {@link DirectoryMerge} knows what the configured files held at the last start. */
@Repository
@RequiredArgsConstructor
class ImportedValueRepository {

    private final Sql sql;

    Mono<Set<String>> findAll() {
        return sql.query(String.class, "select digest from imported_directory_value")
                .collect(Collectors.toSet());
    }

    Mono<Void> replaceAll(Set<String> digests) {
        return sql.execute("""
                with outdated as (delete from imported_directory_value where digest <> all($1::text[]))
                insert into imported_directory_value select unnest($1::text[]) on conflict do nothing""", digests);
    }
}
