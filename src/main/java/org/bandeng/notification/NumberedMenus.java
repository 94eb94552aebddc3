package org.bandeng.notification;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.bandeng.dialog.RatingParser;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Replaces menu messages for accounts that may not send them: the choices become numbered lines, and a typed number is a tap. */
@Component
@RequiredArgsConstructor
public class NumberedMenus {

    /** WeChat takes 2048 bytes of text. The rest is left for the sentence that asks for a number. */
    private static final int LONGEST_BYTES = 1900;

    private static final Pattern NUMBER = Pattern.compile("\\s*(\\p{Nd})[\\s.。、]*");

    private final NoticeSource texts;
    private final Sql sql;

    /** A choice of a menu. */
    public record Choice(String id, String caption) {}

    /** Returns the message as plain text, and records that its choices are numbered. */
    public Mono<PendingMessage> toText(PendingMessage menu) {
        List<String> captions = List.copyOf(menu.choices().values());
        // A reply of the bot is also written for the passive route, which has no menus.
        if (menu.notice().isEmpty() || isNumbered(menu.text(), captions)) {
            return Mono.just(menu.asText(menu.text()));
        }
        String text = isRating(menu.choices()) ? withTypedScore(menu.text()) : withNumbers(menu.text(), captions);
        return sql.execute("update delivery set numbered = true where message_id = $1", menu.messageId())
                .thenReturn(menu.asText(text));
    }

    /** A rating is typed as its score. */
    private String withTypedScore(String text) {
        return text.replace(
                texts.notices().render("survey", Map.of()), texts.notices().render("survey-typed", Map.of()));
    }

    private String withNumbers(String text, List<String> captions) {
        String options = IntStream.range(0, captions.size())
                .mapToObj(i -> line(i, captions))
                .collect(Collectors.joining("\n"));
        return texts.notices().render("numbered-menu", Map.of("text", shorten(text, options), "options", options));
    }

    /**
     * Finds the choice that a typed number means. Questions of features are left to their own matching.
     *
     * @param messageId the inbound message with the words
     * @param asked whether something else waits for an answer, so that the number counts only right after the menu
     * @return empty if the words are no number of the last menu, or if another question was asked since
     */
    public Mono<Choice> findChoice(ResidentId resident, long messageId, String words, boolean asked) {
        Matcher number = NUMBER.matcher(words);
        if (!number.matches()) {
            return Mono.empty();
        }
        int typed = Character.digit(number.group(1).codePointAt(0), 10);
        // A survey may have been held for weeks, so a score right after it counts whatever its age.
        // A menu ends when its question is asked anew, even if the new one has not arrived.
        return sql.queryFirst(
                        String.class, """
                        with last as (
                            select m.id, m.ticket_id, m.notice, m.choices, d.numbered and m.question is null as numbered, %2$s as at
                            from message m left join delivery d on d.message_id = m.id
                            where m.resident_id = $1 and (m.choices is not null or m.question ->> 'type' <> 'NONE')
                                and (d.status is null or %1$s)
                            order by at desc, m.id desc limit 1)
                        select choices from last where numbered and not ($3 and starts_with(choices, 'rate:')) and not exists (
                            select 1 from message next where next.resident_id = $1 and next.ticket_id = last.ticket_id and next.id > last.id
                                and (next.choices is not null and next.notice = last.notice
                                    or starts_with(last.choices, 'rate:') and next.notice in ('resolved', 'explained')))
                            and not (($3 or starts_with(choices, 'rate:')) and exists (
                            select 1 from message said where said.resident_id = $1 and said.id <> $2 and said.created_at > last.at
                                and said.author <> 'system' and said.kind not in ('report', 'event')))""".formatted(Outbox.ARRIVED, Outbox.ARRIVED_AT), resident, messageId, asked)
                .flatMap(stored -> Mono.justOrEmpty(choiceAt(typed, stored)));
    }

    private static Optional<Choice> choiceAt(int typed, String stored) {
        Map<String, String> choices = PendingMessage.choices(stored);
        // The best score is listed first.
        int index = isRating(choices) ? choices.size() - typed : typed - 1;
        return index < 0
                ? Optional.empty()
                : choices.entrySet().stream()
                        .skip(index)
                        .findFirst()
                        .map(each -> new Choice(each.getKey(), each.getValue()));
    }

    private static boolean isRating(Map<String, String> choices) {
        return choices.values().containsAll(RatingParser.CAPTIONS.values())
                || choices.keySet().stream().anyMatch(id -> id.startsWith("rate:"));
    }

    private static boolean isNumbered(String text, List<String> captions) {
        return IntStream.range(0, captions.size()).allMatch(i -> text.contains(line(i, captions)));
    }

    private static String line(int index, List<String> captions) {
        return (index + 1) + ". " + captions.get(index);
    }

    /** Cuts a long text, so that WeChat's limit does not cut off the options after it. */
    private static String shorten(String text, String options) {
        int room = Math.max(0, LONGEST_BYTES - bytes(options));
        if (bytes(text) <= room) {
            return text;
        }
        // The cut may fall inside a character, whose remains are decoded as U+FFFD.
        return new String(text.getBytes(StandardCharsets.UTF_8), 0, room, StandardCharsets.UTF_8).replace("\uFFFD", "")
                + "…";
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
