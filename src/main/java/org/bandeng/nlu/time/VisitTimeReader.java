package org.bandeng.nlu.time;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the time at which somebody offers a visit. It leaves out the times at which they cannot: 明天上午不行，下午吧 is tomorrow
 * afternoon.
 */
public final class VisitTimeReader {

    private static final int FURTHEST_DAYS = 45;
    private static final LocalTime FIRST_VISIT = LocalTime.of(8, 0);
    private static final LocalTime EVENING = LocalTime.of(17, 0);

    private static final Pattern AWAY =
            Pattern.compile("[不没别勿冇]|有[事活单]|太[早晚]|够呛|[上加值]班|上[课学]|出[差门去]|医院|开会|[接送](?:孩|娃|孙)|午[休睡]|避开|排满|抢修|请假|休假|取消");
    private static final Pattern AVAILABLE = Pattern.compile("[来去到见吧行中成好约改是就定在]|上门|有人|有空|可以|方便|怎么?样|咋样");
    private static final Pattern INVITING = Pattern.compile("(?<!回)来|上门");

    /** A choice of times, a time that is too near to agree on, or a day that needs the lunar calendar or the holidays' dates. */
    private static final Pattern NO_SINGLE_TIME = Pattern.compile(
            "或|分钟|小时|钟头|[腊正]月|初[一二三四五六七八九十]|[过小]年|春节|元宵|清明|端午|中秋|重阳|冬至|国庆|(?<![周期拜])五一(?!点)|节后|[隔转]天|次日|第二天");

    private static final Pattern DATE = Pattern.compile("(?<![月0-9一二三四五六七八九十])[0-9一二三四五六七八九十]{1,3}[号日]");
    private static final Pattern PART_OF_DAY = Pattern.compile("[早午晚晨夜]");
    private static final Pattern ENDS_IN_A_TIME = Pattern.compile("(?:[上中下]午|[早晚]上|傍晚)[咯啦哈呢嘛]?$");
    private static final Pattern NO_PART_OF_A_TIME = Pattern.compile("[^0-9一二两三四五六七八九十点半分:：今明后天日号月周礼拜星期早晚上中下午以左右多钟这个]");

    private final LocalDateTime now;
    private @Nullable LocalDateTime context;

    private VisitTimeReader(LocalDateTime now, @Nullable LocalDateTime context) {
        this.now = now;
        this.context = context;
    }

    /**
     * Returns the last offered time that lies within one coming day; empty if there is none.
     *
     * @param context the time that is being talked about, whose day a bare 四点 means; null if the text must name a day, or ask
     *     somebody to come at an hour of today
     */
    public static Optional<TimeReading> read(LocalDateTime now, String message, @Nullable LocalDateTime context) {
        return NO_SINGLE_TIME.matcher(SpokenClock.writtenOut(message)).find()
                ? Optional.empty()
                : new VisitTimeReader(now, context).last(VisitTimeText.clauses(message));
    }

    /** Returns whether a refusal is about the standing time: it names none, or refuses one that holds it. */
    public static boolean refuses(LocalDateTime now, String message, LocalDateTime standing) {
        VisitTimeReader reader = new VisitTimeReader(now, standing);
        List<String> dated = VisitTimeText.clauses(message).stream()
                .filter(clause -> VisitTimeText.daysIn(clause) > 0
                        || reader.timeIn(clause).isPresent())
                .toList();
        Map<Boolean, List<String>> holding = dated.stream()
                .collect(Collectors.partitioningBy(clause -> reader.timeIn(clause)
                        .filter(time -> standing.equals(time.from())
                                || (standing.isAfter(time.from()) && standing.isBefore(time.to())))
                        .isPresent()));
        // 周五不行，还是周四吧 names the standing time only to keep it.
        return holding.getOrDefault(false, List.of()).isEmpty()
                || holding.getOrDefault(true, List.of()).stream().anyMatch(VisitTimeReader::isAway);
    }

    static boolean isAway(String clause) {
        return AWAY.matcher(clause).find();
    }

    private Optional<TimeReading> last(List<String> clauses) {
        TimeReading offered = null;
        boolean unread = false;
        for (int i = 0; i < clauses.size(); i++) {
            String clause = clauses.get(i);
            TimeReading time = timeIn(clause).orElse(null);
            if (time == null) {
                // 下个月，30号 has its date in two clauses.
                unread |= VisitTimeText.hasUnreadDate(clause) && !isAway(clause) && !clause.contains("了");
                continue;
            }
            boolean away = isAway(clause);
            if (!away || !time.to().equals(time.from().plusDays(1))) {
                context = time.from();
            }
            if (!away && isOffered(clause, i + 1 < clauses.size() ? clauses.get(i + 1) : "")) {
                offered = unread || VisitTimeText.hasUnreadDate(clause) ? null : time;
            }
        }
        return Optional.ofNullable(offered)
                .filter(time -> time.to().isAfter(now) && time.from().isBefore(now.plusDays(FURTHEST_DAYS)));
    }

    /** The verdict may follow a pause: 明天下午，我不在. */
    private static boolean isOffered(String clause, String next) {
        if (AVAILABLE.matcher(clause.replace("中午", "")).find()) {
            return true;
        }
        boolean bare = NO_PART_OF_A_TIME.matcher(clause).results().count() <= 1
                || ENDS_IN_A_TIME.matcher(clause).find()
                || VisitTimeText.clockTime(clause).isPresent();
        return !isAway(next) && (bare || AVAILABLE.matcher(next).find());
    }

    private Optional<TimeReading> timeIn(String clause) {
        Optional<String> clock = VisitTimeText.clockTime(clause);
        // With these words, 周五 would be the last Friday.
        String coming = clock.orElseGet(() -> clause.replaceAll("了|过(?![来去])|那天|一直|没人|现在|刚才|刚刚", ""));
        long days = VisitTimeText.daysIn(coming);
        boolean namesDay = days > 0;
        LocalDateTime around = context;
        boolean unanchored = !namesDay && around == null;
        if (days > 1
                || (unanchored && (clock.isEmpty() || !INVITING.matcher(clause).find()))) {
            return Optional.empty();
        }
        return TimeReader.read(
                        namesDay || around == null ? now : around.toLocalDate().atStartOfDay(), coming)
                .filter(time -> time.every().isEmpty()
                        && !time.to()
                                .isAfter(time.from().toLocalDate().plusDays(1).atStartOfDay()))
                .filter(time -> !unanchored
                        || (time.from().isAfter(now)
                                && !time.to().isAfter(time.from().plusHours(1))))
                .map(time -> adjusted(time, coming, namesDay));
    }

    /** A date that is over means the next month. 五点以前 begins in the morning. */
    private TimeReading adjusted(TimeReading time, String words, boolean namesDay) {
        boolean nextMonth = time.from().toLocalDate().isBefore(now.toLocalDate())
                && DATE.matcher(words).find();
        LocalDateTime from = nextMonth ? time.from().plusMonths(1) : time.from();
        LocalDateTime to = from.plus(Duration.between(time.from(), time.to()));
        if (!PART_OF_DAY.matcher(words).find() && isEvening(from, to, namesDay)) {
            from = from.plusHours(12);
            to = to.plusHours(12);
        } else if (from.toLocalTime().equals(LocalTime.MIDNIGHT)
                && to.toLocalTime().isAfter(FIRST_VISIT)) {
            from = from.with(FIRST_VISIT);
        }
        return new TimeReading(from, to, Set.of(), TimeReading.describe(now, from, to), from.isBefore(now));
    }

    /** A bare 八点 is the evening if the morning is over or the talk is about an evening. For 七点, an afternoon is enough. */
    private boolean isEvening(LocalDateTime from, LocalDateTime to, boolean namesDay) {
        LocalTime late = from.toLocalTime().isBefore(FIRST_VISIT) ? LocalTime.NOON : EVENING;
        boolean meant = to.isBefore(now)
                || (!namesDay && context != null && !context.toLocalTime().isBefore(late));
        return meant && from.getHour() > 0 && to.getHour() > 0 && to.getHour() < 10;
    }
}
