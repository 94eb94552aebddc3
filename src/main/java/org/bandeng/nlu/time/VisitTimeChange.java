package org.bandeng.nlu.time;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.Clauses;
import org.bandeng.nlu.ChineseNumbers;

/**
 * Reads a time that is given by the one that stands: 晚半个小时, 后天同一时间. 老时间 may mean an earlier one, so it gives no hour.
 *
 * @param standing the agreed or proposed time
 */
public record VisitTimeChange(LocalDateTime now, LocalDateTime standing) {

    private static final Pattern SHIFT =
            Pattern.compile("(?:(?<earlier>提[前早]|往前|早)|往后|[推延拖]后?|晚|迟|缓)[到来去个上推挪提赶倒错搁串放延迟]{0,2}"
                    + "(?=[0-9一二两俩三四五六十半])(?!半天)(?<count>[0-9]{1,2}|[二三四五]?十五?|[一两俩二三四五])?个?(?<half>半)?个?"
                    + "(?<unit>小时|钟头|刻钟|分钟|(?<=个)(?:钟|点儿?)|天|(?:周|礼拜|星期)(?![一二三四五六日天]))");

    private static final Pattern SAME_HOUR =
            Pattern.compile("(?:还是)?(?:同一?|同样的?|一样的?|相同的?|[这那])个?(?:时间|时候|时段|钟点|点儿?)|(?:时间|[钟几]?点儿?)(?:不变|照旧|一样|相同)");

    /** 提前半小时打个电话 moves nothing. */
    private static final Pattern NOTICE_AHEAD =
            Pattern.compile(SHIFT.pattern() + "[^，,。\\s]{0,6}(?:电话|联系|通知|一声|告诉|微信|消息|招呼)");

    /** Returns the offered time; empty if there is none. */
    public Optional<TimeReading> read(String text) {
        String message = NOTICE_AHEAD.matcher(text).replaceAll("，");
        Matcher shift = SHIFT.matcher(message);
        if (shift.find()) {
            LocalDateTime moved = standing.plus(amountOf(shift));
            Optional<TimeReading> named = VisitTimeReader.read(now, shift.replaceFirst("，"), moved);
            // 改到周六，晚半小时 keeps the day that it names.
            LocalDateTime at =
                    named.map(time -> moved.with(time.from().toLocalDate())).orElse(moved);
            return named.filter(time ->
                            time.from().equals(time.to()) && !time.from().equals(standing))
                    .or(() -> isRefused(message, shift) ? Optional.empty() : moment(at));
        }
        Matcher same = SAME_HOUR.matcher(message);
        if (!same.find() || isRefused(message, same) || standing.toLocalTime().equals(LocalTime.MIDNIGHT)) {
            return VisitTimeReader.read(now, message, standing);
        }
        return VisitTimeReader.read(now, same.replaceFirst("吧"), standing)
                .flatMap(day -> day.to().equals(day.from().plusDays(1))
                        ? moment(day.from().with(standing.toLocalTime()))
                        : Optional.of(day));
    }

    /** Looks at the character before a match and at the rest of its clause: 别晚半小时, 这个点不行. */
    private static boolean isRefused(String message, Matcher found) {
        String rest = message.substring(found.end());
        boolean ends = rest.isEmpty() || Clauses.gaps(rest).anyMatch(gap -> gap.start() == 0);
        return VisitTimeReader.isAway(message.substring(Math.max(0, found.start() - 1), found.start())
                + (ends ? "" : VisitTimeText.clauses(rest).get(0)));
    }

    private static Duration amountOf(Matcher shift) {
        String count = shift.group("count") == null ? "0" : shift.group("count").replace('俩', '两');
        Duration unit = switch (shift.group("unit")) {
            case "分钟" -> Duration.ofMinutes(1);
            case "刻钟" -> Duration.ofMinutes(15);
            case "天" -> Duration.ofDays(1);
            case "周", "礼拜", "星期" -> Duration.ofDays(7);
            default -> Duration.ofHours(1);
        };
        Duration amount = unit.multipliedBy(Long.parseLong(ChineseNumbers.digits(count)))
                .plus(shift.group("half") == null ? Duration.ZERO : unit.dividedBy(2));
        return shift.group("earlier") == null ? amount : amount.negated();
    }

    private Optional<TimeReading> moment(LocalDateTime at) {
        return Optional.of(new TimeReading(at, at, Set.of(), TimeReading.describe(now, at, at), false))
                .filter(time -> at.isAfter(now));
    }
}
