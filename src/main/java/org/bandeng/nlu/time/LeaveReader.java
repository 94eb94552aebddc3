package org.bandeng.nlu.time;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.nlu.ChineseNumbers;

/** Finds the days of a leave in a colleague's words: 请假 1月4日, 请假三天, 休假到周五, 下周一回来. */
public final class LeaveReader {

    private static final Pattern DATE_IN_DIGITS =
            Pattern.compile("(?<![0-9])(?:20[0-9]{2}[-/.年])?([0-9]{1,2})[-/.月]([0-9]{1,2})(?![0-9天日号])");
    private static final Pattern DAY = Pattern.compile(DayResolver.DAYS + "|[0-9]{1,2}[日号](?![楼院门])");
    private static final Pattern LENGTH =
            Pattern.compile("(?<![0-9周期拜])([0-9]{1,3}+|[一两二三四五六七八九十半]{1,3}+)(天|周|个?星期|个?礼拜|个月)(?![以之]?后)");
    private static final Pattern BACK =
            Pattern.compile("(?:早上|上午|下午)?(?:才|就|能|正常){0,2}(?:回来上班|回来|上班|[返到回]岗|复工|回)[了吧啊哈]?");
    private static final Pattern LEAVE = Pattern.compile("[请休续][了个]?[年病事]?假|调休");

    /** What may stand beside the days and the word for leave in an exact command. */
    private static final Pattern FILLER = Pattern.compile("[我要得想从起到至的了吧啊哈]|开始");

    /** A reason such as 家里有事 is this short. More words may be about a job. */
    private static final int LONGEST_REASON = 6;

    private final LocalDate today;
    private final String text;

    public LeaveReader(LocalDate today, String message) {
        this.today = today;
        this.text = DATE_IN_DIGITS
                .matcher(ChineseNumbers.timesInDigits(message))
                .replaceAll("$1月$2日")
                .replaceAll("20[0-9]{2}年", "")
                .replaceAll("(?<=假)[\\s:]++", "")
                .strip();
    }

    /** Returns whether the text only says that the sender is on leave, and for how long. */
    public boolean isCommand() {
        List<String> rests = clauses().map(LeaveReader::withoutDays).toList();
        String other = String.join("", rests).replaceFirst(LEAVE.pattern(), "");
        return rests.stream().anyMatch(LEAVE.asMatchPredicate())
                && other.length() <= LONGEST_REASON
                && !other.matches(".*[0-9?吗].*")
                && (statedReturn().or(this::afterLastDay).or(this::afterLength).isPresent() || isBareDate());
    }

    /** Returns whether the text names nothing but days, as the answer to 哪天回来 does. */
    public boolean isOnlyDays() {
        return clauses().map(LeaveReader::withoutDays).allMatch(String::isEmpty);
    }

    /** Returns whether a clause only says when somebody is back: 1月4号回来. */
    public boolean namesReturn() {
        return statedReturn().isPresent()
                && clauses()
                        .anyMatch(clause -> BACK.matcher(clause).find()
                                && LEAVE.matcher(withoutDays(clause))
                                        .replaceAll("")
                                        .isEmpty());
    }

    /** Returns whether the speaker names a return, talks of themselves, and names no ticket or room. */
    public boolean namesOwnReturn() {
        return namesReturn()
                && text.matches("(?s).*(?<![跟和对给诉])我(?!们).*")
                && withoutDays(text).chars().noneMatch(Character::isDigit);
    }

    /** Returns the first day away, which is today unless the text names another. */
    public LocalDate start() {
        return firstDays().map(DayResolver.Days::from).orElse(today);
    }

    /** Returns the day of return. 请假到周五 includes Friday. */
    public Optional<LocalDate> back() {
        if (isBareDate()) {
            return days().findFirst().flatMap(this::coming).map(DayResolver.Days::from);
        }
        return statedReturn()
                .or(this::afterLastDay)
                .or(this::afterLength)
                .or(() -> firstDays().map(DayResolver.Days::to));
    }

    /** In 请假 1月4日, and as an answer, a day by itself is that of the return. */
    private boolean isBareDate() {
        return DAY.matcher(text.replaceFirst("^请假", "").replaceFirst("[吧。.!]$", ""))
                .matches();
    }

    private Optional<LocalDate> statedReturn() {
        return days().filter(this::isReturn).findFirst().flatMap(this::coming).map(DayResolver.Days::from);
    }

    private Optional<LocalDate> afterLastDay() {
        return days().filter(this::isLast)
                .findFirst()
                .flatMap(day -> resolve(day, start()))
                .map(DayResolver.Days::to);
    }

    private Optional<LocalDate> afterLength() {
        Matcher length = LENGTH.matcher(DAY.matcher(text).replaceAll(" "));
        if (!length.find()) {
            return Optional.empty();
        }
        int unit = length.group(2).equals("天") ? 1 : length.group(2).equals("个月") ? 30 : 7;
        long days = length.group(1).contains("半")
                ? (unit + 1) / 2
                : unit * Long.parseLong(ChineseNumbers.digits(length.group(1)));
        return Optional.of(start().plusDays(days));
    }

    private Optional<DayResolver.Days> firstDays() {
        return days().filter(day -> !isBareDate() && !isReturn(day) && !isLast(day))
                .findFirst()
                .flatMap(day -> resolve(day, today));
    }

    private boolean isReturn(MatchResult day) {
        return BACK.matcher(text).region(day.end(), text.length()).lookingAt();
    }

    private boolean isLast(MatchResult day) {
        return day.start() > 0 && "到至".indexOf(text.charAt(day.start() - 1)) >= 0;
    }

    /** Said on a Monday, 周一回来 means the next one. */
    private Optional<DayResolver.Days> coming(MatchResult day) {
        return resolve(day, today.plusDays(1));
    }

    private Optional<DayResolver.Days> resolve(MatchResult day, LocalDate earliest) {
        return new DayResolver(today.atStartOfDay(), "")
                .days(day.group(), earliest)
                .filter(days -> !days.open());
    }

    private Stream<MatchResult> days() {
        return DAY.matcher(text).results();
    }

    private Stream<String> clauses() {
        return Stream.of(text.split("[\\s,。.!;~]+", -1));
    }

    private static String withoutDays(String clause) {
        return Stream.of(DAY, LENGTH, BACK, FILLER)
                .reduce(clause, (rest, part) -> part.matcher(rest).replaceAll(""), String::concat);
    }
}
