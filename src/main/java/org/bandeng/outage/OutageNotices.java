package org.bandeng.outage;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.community.Area;
import org.bandeng.community.PlaceNames;
import org.bandeng.community.Utility;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NoticeSource;
import org.bandeng.notification.Notification;
import org.bandeng.notification.broadcast.Receipt;
import org.springframework.stereotype.Component;

/** Words the notices of outages. */
@Component
@RequiredArgsConstructor
public class OutageNotices {

    /** Two of these fit the 20 characters of a template's field. */
    private static final DateTimeFormatter SHORT = DateTimeFormatter.ofPattern("d日H:mm", Locale.ROOT);

    /** More would push a message beyond WeChat's 2048 bytes. */
    private static final int MOST_MENTIONED = 3;

    private final NoticeSource texts;
    private final Clock clock;

    /** Returns a notice with the blanks that every outage has. */
    public Notice notice(String name, Outage outage) {
        Outage.Terms terms = outage.terms();
        return Notice.of(name)
                .with("number", outage.id())
                .with("title", text(terms.utility(), "title"))
                .with("name", outage.sender())
                .with("place", outage.venue())
                .with("time", time(terms))
                .with("next", span(terms, List.of()))
                .with("due", ChineseDates.format(local(terms.endsAt())))
                .with("summary", terms.description())
                .with("text", text(terms.utility(), "advice"));
    }

    /**
     * Words one message, with the resident's other outages below it. It is one message, because WeChat may allow no second.
     *
     * @param note the reason of a cancellation; may be empty
     */
    Notification notification(Outage outage, OutageRule.Message message, String note, Instant expiry) {
        Outage lasting = message.lasting();
        List<Outage> others = Stream.concat(message.atHome().stream(), message.asked().stream())
                .toList();
        Notice notice = (lasting == null
                        ? notice(message.news().notice(), outage).with("note", note)
                        : notice(OutageNews.CONTINUES.notice(), lasting)
                                .with("number", outage.id())
                                .with("note", whatHasEnded(outage, message.news(), note)))
                .with("next", span((lasting == null ? outage : lasting).terms(), message.atHome()))
                .with(
                        Receipt.MENTIONS,
                        others.stream().map(other -> String.valueOf(other.id())).collect(Collectors.joining(",")))
                .expiringAt(lasting == null ? expiry : endOfBoth(outage, lasting, expiry));
        Stream<Notice> below = others.stream()
                .filter(other -> !other.equals(lasting))
                .limit(MOST_MENTIONED)
                .map(other -> notice("outage-also", other));
        return new Notification(
                notice, Stream.concat(Stream.of(notice), below).map(this::text).collect(Collectors.joining("\n")));
    }

    /** That an outage still holds is no longer true after its end. */
    private static Instant endOfBoth(Outage ended, Outage lasting, Instant atMost) {
        Instant end =
                Collections.max(List.of(ended.terms().endsAt(), lasting.terms().endsAt()));
        return end.isBefore(atMost) ? end : atMost;
    }

    private String whatHasEnded(Outage outage, OutageNews news, String note) {
        String name = switch (news) {
            case CANCELLED -> "outage-other-cancelled";
            case EXCLUDED, ELSEWHERE -> "outage-other-elsewhere";
            default -> "outage-other-ended";
        };
        return text(notice(name, outage).with("note", note));
    }

    /**
     * A template has room for one period, so it runs until the supply is back at the resident's home.
     *
     * @param atHome the earliest first
     */
    private String span(Outage.Terms terms, List<Outage> atHome) {
        Instant end = terms.endsAt();
        for (Outage other : atHome) {
            if (!other.terms().startsAt().isAfter(end) && other.terms().endsAt().isAfter(end)) {
                end = other.terms().endsAt();
            }
        }
        return local(terms.startsAt()).format(SHORT) + "–" + local(end).format(SHORT);
    }

    /** Returns one of the texts that each utility has, such as its {@code title}. */
    public String text(Utility utility, String part) {
        return text(Notice.of("outage-" + utility.code() + "-" + part));
    }

    public String text(Notice notice) {
        return texts.render(notice).text();
    }

    /** Returns when it is, as people say it. */
    public String time(Outage.Terms terms) {
        LocalDateTime start = local(terms.startsAt());
        LocalDateTime end = local(terms.endsAt());
        return ChineseDates.format(start) + "–"
                + (start.toLocalDate().equals(end.toLocalDate())
                        ? end.format(DateTimeFormatter.ofPattern("H:mm", Locale.ROOT))
                        : ChineseDates.format(end));
    }

    String venue(Outage.Terms terms, PlaceNames names) {
        return terms.places().isEmpty() ? text(Notice.of("outage-everywhere")) : names.of(new Area(terms.places()));
    }

    private LocalDateTime local(Instant time) {
        return LocalDateTime.ofInstant(time, clock.getZone());
    }
}
