package org.bandeng.setup.settings;

import static org.bandeng.setup.settings.Table.Column.optional;
import static org.bandeng.setup.settings.Table.Column.required;
import static org.bandeng.setup.settings.Table.Input.DATE;
import static org.bandeng.setup.settings.Table.Input.LINES;
import static org.bandeng.setup.settings.Table.Input.TEXT;

import java.util.List;
import java.util.Map;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.stereotype.Component;

/** The form for the office's own FAQ: telephone numbers, hours, fees and announced outages. */
@Component
class OfficeFactsForm extends SettingsForm {

    OfficeFactsForm(PublishedDialogs dialogs, DialogPublisher publisher) {
        super("faq", DialogRelease.OFFICE_FAQ, dialogs, publisher);
    }

    @Override
    public List<Table> read(String text) {
        return List.of(new Table(
                "faq",
                List.of(
                        required("questions", LINES),
                        required("answer", LINES),
                        optional("until", DATE),
                        optional("source", TEXT)),
                rows(text, "faq"),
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
