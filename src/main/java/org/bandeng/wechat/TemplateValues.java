package org.bandeng.wechat;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bandeng.dialog.Template;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.wechat.TemplateField.Kind;

/**
 * Fills the fields of a template. Offices choose their own templates, which may lack the label, the detail, the gist or the place. So
 * this class adds them. Pure.
 *
 * @param facts the value of each placeholder; empty if there is none
 * @param needsPlace whether the place is added if no field has it
 */
record TemplateValues(List<TemplateField> fields, UnaryOperator<String> facts, boolean needsPlace) {

    private static final String PLACE = "{" + NoticeTemplates.PLACE + "}";

    private static final String STATUS = "{ticket.status}";
    private static final String NOTE = "{note}";

    /** The length of a {@code thing} field. */
    private static final int LONGEST_TEXT = 20;

    /** WeChat refuses an empty field, and an emergency may have no place yet. */
    private static final String NO_PLACE = "-";

    /** These are too short for an address or take no Chinese, so they get it as 3-2-501. */
    private static final List<Kind> LAST_RESORTS = List.of(Kind.CHARACTER_STRING, Kind.NAME);

    /**
     * Returns the values by key.
     *
     * @throws TemplateField.UnfitException if one does not fit
     */
    Map<String, String> byKey() {
        Map<String, String> values = new LinkedHashMap<>();
        fields.forEach(field -> values.put(field.key(), field.fit(valueOf(field))));
        if (needsPlace && !place().isEmpty() && texts().noneMatch(TemplateValues::hasPlace)) {
            texts().min(Comparator.comparingInt(this::usualLength))
                    .ifPresentOrElse(
                            field -> values.put(field.key(), line(field, textOf(field) + " ", "")),
                            () -> addNumbers(values));
        }
        return values;
    }

    /** A prefix must not move the place into the field that tells the reader what to do. */
    private int usualLength(TemplateField field) {
        return AddressLine.length(valueOf(field).replace(facts.apply(NoticeTemplates.LABEL_PREFIX), ""));
    }

    private String valueOf(TemplateField field) {
        String text = textOf(field);
        if (field.kind() != Kind.THING || !hasPlace(field)) {
            return labelOf(field) + new Template(text).fill(facts);
        }
        int at = text.indexOf(PLACE);
        String line = line(field, text.substring(0, at), text.substring(at + PLACE.length()));
        return line.isBlank() ? NO_PLACE : line;
    }

    /** Other fields are too short for a gist, or take only the categories that they list. */
    private String textOf(TemplateField field) {
        String text = field.value().text();
        if (field.kind() != Kind.THING) {
            return text;
        }
        return withDetail(
                field,
                facts.apply(NoticeTemplates.GIST).isEmpty()
                        ? text
                        : text.replace("{ticket.title}", "{" + NoticeTemplates.GIST + "}"));
    }

    /** Without a text field for the status, only a note follows the label, because half an instruction would be of no use. */
    private String withDetail(TemplateField field, String text) {
        String detail = facts.apply(NoticeTemplates.DETAIL);
        boolean isNote = detail.equals(facts.apply("note"));
        if (detail.isEmpty() || (isNote && hasText(NOTE))) {
            return text;
        }
        if (hasText(STATUS)) {
            return text.replace(STATUS, "{" + NoticeTemplates.DETAIL + "}");
        }
        return isNote && !labelOf(field).isEmpty() ? text + " " + NOTE : text;
    }

    private boolean hasText(String placeholder) {
        return texts().anyMatch(field -> field.value().text().contains(placeholder));
    }

    private String line(TemplateField field, String before, String after) {
        return new AddressLine(labelOf(field), filled(before), place(), filled(after))
                .within(LONGEST_TEXT)
                .strip();
    }

    /** For a template without a text field. If none of its fields takes the numbers, only the link leads to the place. */
    private void addNumbers(Map<String, String> values) {
        String numbers = AddressLine.numbersOf(place());
        for (TemplateField field : fields) {
            String longer = values.get(field.key()) + "/" + numbers;
            Optional<String> fitting = Stream.of(longer, field.kind() == Kind.NAME ? numbers : "")
                    .filter(field.kind()::takes)
                    .findFirst();
            if (!numbers.isEmpty() && LAST_RESORTS.contains(field.kind()) && fitting.isPresent()) {
                values.put(field.key(), fitting.get());
                return;
            }
        }
    }

    /** The label leads the first text field, but takes the room of the place only if there is no other. */
    private String labelOf(TemplateField field) {
        return texts().min(Comparator.comparing(TemplateValues::hasPlace))
                .filter(field::equals)
                .map(first -> facts.apply(NoticeTemplates.LABEL_PREFIX) + facts.apply(NoticeTemplates.LABEL))
                .orElse("");
    }

    private Stream<TemplateField> texts() {
        return fields.stream().filter(field -> field.kind() == Kind.THING);
    }

    private static boolean hasPlace(TemplateField field) {
        return field.value().text().contains(PLACE);
    }

    private String place() {
        return filled(PLACE).strip();
    }

    private String filled(String text) {
        return new Template(text).fill(facts).replaceAll("\\s+", " ");
    }
}
