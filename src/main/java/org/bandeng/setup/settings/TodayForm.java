package org.bandeng.setup.settings;

import static org.bandeng.setup.settings.Table.Column.optional;
import static org.bandeng.setup.settings.Table.Column.required;
import static org.bandeng.setup.settings.Table.Input.CHOICE;
import static org.bandeng.setup.settings.Table.Input.DETAILS;
import static org.bandeng.setup.settings.Table.Input.HIDDEN;
import static org.bandeng.setup.settings.Table.Input.TEXT;

import java.text.Normalizer;
import java.time.MonthDay;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bandeng.nlu.TodayList;
import org.bandeng.nlu.TodayList.When;
import org.bandeng.nlu.TodayListFile;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.stereotype.Component;

/** The form for the problems that are always for today, and for the heating season. */
@Component
class TodayForm extends SettingsForm {

    private static final int NEW_ROWS = 3;
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("MM-dd");

    TodayForm(PublishedDialogs dialogs, DialogPublisher publisher) {
        super("today", TodayListFile.NAME, dialogs, publisher);
    }

    @Override
    public List<Table> read(String text) {
        TodayList list = TodayListFile.read(file, text, new ArrayList<>());
        MonthDay from = list.heatingSeason().from();
        MonthDay until = list.heatingSeason().until();
        return List.of(
                new Table(
                        "today",
                        List.of(
                                optional("id", HIDDEN),
                                required("name", TEXT),
                                optional("when", CHOICE)
                                        .with("table.today.", When.HEATING_SEASON.code(), When.NEVER.code()),
                                optional("advice", TEXT),
                                required("examples", DETAILS),
                                optional("unlike", DETAILS)),
                        list.rows().stream().map(TodayForm::cellsOf).toList(),
                        NEW_ROWS),
                new Table(
                        "heating-season",
                        List.of(required("from", TEXT), required("until", TEXT)),
                        List.of(Map.of("from", DAY.format(from), "until", DAY.format(until))),
                        0));
    }

    private static Map<String, String> cellsOf(TodayList.Row row) {
        return Map.of(
                "id", row.id(),
                "name", row.name(),
                "when", row.when() == When.ALWAYS ? "" : row.when().code(),
                "advice", row.advice(),
                "examples", String.join("\n", row.examples()),
                "unlike", String.join("\n", row.unlike()));
    }

    @Override
    public Map<String, Object> write(List<Table> tables) {
        Map<String, Object> problems = new LinkedHashMap<>();
        for (Map<String, String> row : tables.get(0).rows()) {
            Map<String, Object> values = values(tables.get(0), row, "examples", "unlike");
            Object known = values.remove("id");
            // The prefix keeps a new row apart from those of later releases.
            StringBuilder id = new StringBuilder(known == null ? "own-" + values.get("name") : known.toString());
            while (problems.containsKey(id.toString())) {
                id.append("-2");
            }
            problems.put(id.toString(), values);
        }
        Map<String, String> season = new LinkedHashMap<>();
        List.of("from", "until")
                .forEach(end -> season.put(end, day(tables.get(1).cell(0, end))));
        return Map.of("heating-season", season, "problems", problems);
    }

    /** Reads 11-15, 11/15 and 11月15日. */
    private static String day(String typed) {
        return Normalizer.normalize(typed, Normalizer.Form.NFKC)
                .replaceAll("[月/.]", "-")
                .replaceAll("[日号 ]", "");
    }
}
