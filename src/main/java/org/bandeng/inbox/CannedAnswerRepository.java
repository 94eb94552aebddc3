package org.bandeng.inbox;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores canned answers (快捷回复) and counts their use. */
@Repository
@RequiredArgsConstructor
public class CannedAnswerRepository {

    private final Sql sql;

    /**
     * A canned answer.
     *
     * @param category the ticket category that it applies to; empty for all
     */
    public record CannedAnswer(long id, String title, String category, String content) {

        public CannedAnswer filled(Map<String, String> facts) {
            return new CannedAnswer(
                    id,
                    title,
                    category,
                    Pattern.compile("\\{([a-z.]+)}")
                            .matcher(content)
                            .replaceAll(blank -> Matcher.quoteReplacement(facts.getOrDefault(blank.group(1), ""))));
        }
    }

    /** Returns the category's answers, then the general ones. The most used come first in each group. */
    public Flux<CannedAnswer> findForCategory(String category) {
        return sql.query(
                CannedAnswer.class,
                "select * from canned_answer where category in ('', $1) order by category = '', used desc, id",
                category);
    }

    public Mono<Void> recordUse(long id) {
        return sql.execute("update canned_answer set used = used + 1 where id = $1", id);
    }

    public Flux<CannedAnswer> all() {
        return sql.query(CannedAnswer.class, "select * from canned_answer order by title");
    }

    /** Replaces all answers. An answer with an unchanged title keeps its usage count. */
    public Mono<Void> replace(List<CannedAnswer> answers) {
        return sql.execute(
                """
                with gone as (delete from canned_answer where title <> all($1))
                insert into canned_answer (title, category, content) select * from unnest($1, $2, $3)
                on conflict (title) do update set category = excluded.category, content = excluded.content""",
                answers.stream().map(CannedAnswer::title).toList(),
                answers.stream().map(CannedAnswer::category).toList(),
                answers.stream().map(CannedAnswer::content).toList());
    }
}
