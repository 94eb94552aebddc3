package org.bandeng.wechat;

import static org.bandeng.notification.NoticeTemplates.DETAIL;
import static org.bandeng.notification.NoticeTemplates.LABEL;
import static org.bandeng.notification.NoticeTemplates.QUOTABLE;
import static org.bandeng.notification.NoticeTemplates.WORDING;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Template;
import org.bandeng.notification.PendingMessage;

/** Finds the words that say on a card what has happened. They are notices, so they also reach an office's older templates. Pure. */
final class TemplateLabels {

    private TemplateLabels() {}

    /** Returns the message with its label and its detail as facts. A detail that lacks a value is left out. */
    static PendingMessage addTo(PendingMessage message, NotificationTexts texts) {
        Map<String, String> values = new HashMap<>(message.facts());
        if (!values.containsKey(QUOTABLE)) {
            values.remove("note");
        }
        String wording = values.getOrDefault(WORDING, "");
        String name = find(LABEL, wording, texts).isPresent() ? wording : message.notice();
        Map<String, String> facts = new HashMap<>(message.facts());
        find(LABEL, name, texts).ifPresent(label -> facts.put(LABEL, filled(label, values)));
        find(DETAIL, name, texts)
                .filter(detail -> detail.names().stream()
                        .noneMatch(blank -> values.getOrDefault(blank, "").isBlank()))
                .ifPresent(detail -> facts.put(DETAIL, filled(detail, values)));
        return message.withFacts(facts);
    }

    private static Optional<Template> find(String kind, String notice, NotificationTexts texts) {
        return Optional.ofNullable(texts.wording().get(kind + "-" + notice));
    }

    private static String filled(Template text, Map<String, String> values) {
        return text.fill(blank -> values.getOrDefault(blank, ""));
    }
}
