package org.bandeng.setup.settings;

import static org.bandeng.setup.settings.Table.Column.optional;
import static org.bandeng.setup.settings.Table.Column.required;
import static org.bandeng.setup.settings.Table.Input.CHOICE;
import static org.bandeng.setup.settings.Table.Input.LINES;
import static org.bandeng.setup.settings.Table.Input.TEXT;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.community.StaffId;
import org.bandeng.inbox.CannedAnswerRepository;
import org.bandeng.inbox.StaffReplyService;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.DialogVersionRepository;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.yaml.ClosestName;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * The form for canned answers. They are stored in the database, which counts their use. Only their version history is stored as
 * text.
 */
@Component
class CannedAnswersForm extends SettingsForm {

    private static final Pattern PLACEHOLDER_PATTERN = Pattern.compile("[{｛][^{}｛｝]*[}｝]");
    private static final List<String> PLACEHOLDERS =
            List.of("{ticket.number}", "{ticket.title}", "{ticket.place}", "{ticket.office}", "{due}", "{staff.name}");
    private static final List<String> CHINESE_PLACEHOLDERS = List.of("{编号}", "{类别}", "{地点}", "{单位}", "{期限}", "{名字}");

    private final CannedAnswerRepository answers;
    private final DialogVersionRepository versions;

    CannedAnswersForm(
            PublishedDialogs dialogs,
            DialogPublisher publisher,
            CannedAnswerRepository answers,
            DialogVersionRepository versions) {
        super("answers", "canned-answers", dialogs, publisher);
        this.answers = answers;
        this.versions = versions;
    }

    @Override
    public List<Table> read(String text) {
        return List.of(new Table(
                name,
                List.of(
                        required("title", TEXT),
                        optional("category", CHOICE).with(categories()),
                        required("content", LINES)),
                rows(text, name),
                1));
    }

    @Override
    public Map<String, Object> write(List<Table> tables) {
        return Map.of(name, tables.get(0).rows());
    }

    @Override
    public Mono<String> text() {
        return answers.all()
                .map(each -> new TreeMap<>(
                        Map.of("title", each.title(), "category", each.category(), "content", each.content())))
                .collectList()
                .map(all -> dump(Map.of(name, all)));
    }

    @Override
    public Mono<Void> check(String text) {
        return Mono.fromSupplier(() -> answers(text)).then();
    }

    @Override
    public Mono<Void> save(String base, String text, StaffId staff) {
        return text().doOnNext(present -> DialogPublisher.requireUnchanged(file, base, present))
                .then(Mono.defer(() -> answers.replace(answers(text))))
                .then(text())
                .flatMap(saved -> versions.storeIfChanged(Map.of(file, saved), staff, ""))
                .then();
    }

    private List<CannedAnswerRepository.CannedAnswer> answers(String text) {
        Set<String> titles = new HashSet<>();
        return rows(text, name).stream()
                .map(row -> {
                    String title = row.getOrDefault("title", "");
                    String content = row.getOrDefault("content", "");
                    if (!titles.add(title)) {
                        throw problem("each canned answer needs its own title; \"%s\" stands twice".formatted(title));
                    }
                    if (title.length() > 20) {
                        throw problem("a name of at most %d characters fits where it is shown".formatted(20));
                    }
                    if (content.length() > StaffReplyService.MAX_LENGTH) {
                        throw problem("an answer has at most %d characters; this one has %d"
                                .formatted(StaffReplyService.MAX_LENGTH, content.length()));
                    }
                    PLACEHOLDER_PATTERN
                            .matcher(content)
                            .results()
                            .map(MatchResult::group)
                            .filter(blank -> !PLACEHOLDERS.contains(blank))
                            .findFirst()
                            .ifPresent(blank -> {
                                throw problem("an answer cannot speak of \"%s\"; did you mean \"%s\"?"
                                        .formatted(blank, suggestionFor(blank)));
                            });
                    return new CannedAnswerRepository.CannedAnswer(0, title, row.getOrDefault("category", ""), content);
                })
                .toList();
    }

    private static String suggestionFor(String unknown) {
        String closest = ClosestName.to(
                unknown,
                Stream.concat(PLACEHOLDERS.stream(), CHINESE_PLACEHOLDERS.stream())
                        .toList());
        return PLACEHOLDERS.contains(closest) ? closest : PLACEHOLDERS.get(CHINESE_PLACEHOLDERS.indexOf(closest));
    }
}
