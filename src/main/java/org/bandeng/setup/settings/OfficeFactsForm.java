package org.bandeng.setup.settings;

import static org.bandeng.setup.settings.Table.Column.optional;
import static org.bandeng.setup.settings.Table.Column.required;
import static org.bandeng.setup.settings.Table.Input.DATE;
import static org.bandeng.setup.settings.Table.Input.LINES;
import static org.bandeng.setup.settings.Table.Input.TEXT;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.community.OwnerRepository;
import org.bandeng.community.Owners;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.yaml.Problem;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** The form for the office's own FAQ: telephone numbers, hours, fees and announced outages. */
@Component
class OfficeFactsForm extends SettingsForm {

    private final OwnerRepository repository;
    private final Owners owners;

    @Autowired
    OfficeFactsForm(PublishedDialogs dialogs, DialogPublisher publisher, OwnerRepository repository) {
        this(dialogs, publisher, repository, Owners.of(new PlaceDirectory(List.of())));
    }

    private OfficeFactsForm(
            PublishedDialogs dialogs, DialogPublisher publisher, OwnerRepository repository, Owners owners) {
        super("faq", DialogRelease.OFFICE_FAQ, dialogs, publisher);
        this.repository = repository;
        this.owners = owners;
    }

    @Override
    public Mono<SettingsForm> current() {
        return repository.current().map(now -> new OfficeFactsForm(dialogs, publisher, repository, now));
    }

    /** An answer for a name that is gone, perhaps by renaming, reaches nobody. */
    @Override
    public List<Problem> warnings(String text) {
        Stream<Problem> unknown = rows(text, "faq").stream()
                .map(row -> row.getOrDefault("for", ""))
                .filter(name -> !name.isEmpty() && owners.named(name).isEmpty())
                .distinct()
                .map(name -> new Problem(
                        file,
                        1,
                        1,
                        "there is no estate or organisation \"%s\", so nobody gets its answers; choose another"
                                .formatted(name)));
        return Stream.concat(super.warnings(text).stream(), unknown).toList();
    }

    /** With one estate there is nothing to choose, but a name that the file has must stay. */
    private Table.Column ownerColumn(List<Map<String, String>> rows) {
        Map<String, String> names = new LinkedHashMap<>();
        owners.all().stream()
                .filter(owner -> !owner.isEverybody())
                .map(owners::nameOf)
                .forEach(name -> names.put(name, name));
        boolean shown = !names.isEmpty() || rows.stream().anyMatch(row -> row.containsKey("for"));
        return optional("for", shown ? Table.Input.CHOICE : Table.Input.HIDDEN).with(names);
    }

    @Override
    public List<Table> read(String text) {
        List<Map<String, String>> rows = rows(text, "faq");
        return List.of(new Table(
                "faq",
                List.of(
                        required("questions", LINES),
                        required("answer", LINES),
                        ownerColumn(rows),
                        optional("until", DATE),
                        optional("source", TEXT)),
                rows,
                1));
    }

    @Override
    public Map<String, Object> write(List<Table> tables) {
        List<Map<String, Object>> entries = tables.get(0).rows().stream()
                .map(row -> values(tables.get(0), row, "questions"))
                .toList();
        entries.forEach(entry -> entry.putIfAbsent("source", "本社区"));
        return Map.of(
                "faq",
                entries,
                "unanswered",
                parse(dialogs.release().texts().getOrDefault(file, ""))
                        .map(top -> top.texts("unanswered"))
                        .orElse(List.of()));
    }
}
