package org.bandeng.legacy;

import java.util.Locale;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Finds what a number or code of the first release stands for now. A migration has written these; empty means unknown. */
@Repository
@RequiredArgsConstructor
class FormerReferenceRepository {

    private final Sql sql;

    /** What was numbered, and what it leads to. */
    enum Kind {
        /** A questionnaire: its topic. */
        CANVASS,
        /** A meeting: its topic. */
        MEETING,
        /** A mediation or bargaining: its topic. */
        AGREEMENT,
        /** Works: their activity. */
        WORKS,
        /** One day of a duty list: its shift. */
        SHIFT,
        /** The four digits shown at a meeting or an activity: its former number. */
        SIGN_IN,
        /** An agreement's number and the hash of its terms: the topic's entry with these terms. */
        TERMS
    }

    Mono<Long> find(Kind kind, String key) {
        return sql.queryFirst(
                Long.class,
                "select value::bigint from former_reference where kind = $1 and (key = $2 or starts_with(key, $2 || ':'))",
                kind.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                key);
    }

    /** Returns the code that replaced an invitation to a closed topic. */
    Mono<String> invitation(String code) {
        return sql.queryFirst(
                String.class,
                "select value from former_reference where kind = 'invitation' and key = encode(sha256(convert_to($1, 'UTF8')), 'hex')",
                code.replace("-", "").toUpperCase(Locale.ROOT));
    }
}
