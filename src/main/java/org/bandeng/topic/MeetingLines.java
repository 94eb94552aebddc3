package org.bandeng.topic;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.chinese.ChineseNumerals;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.StaffMember;
import org.bandeng.nlu.privacy.PersonalData;

/** Reads what the chair of a meeting writes. Pure. */
public final class MeetingLines {

    private static final int DEFAULT_DAYS = 14;
    private static final Pattern PROPOSES = Pattern.compile(
            "^(?:我们?[想要]议(?!价)(?:一议|一下)?|(?:我们?[想要]?)?(?:提议|提一?个议题|有个提议)|(?:我?建议|能不能|可不可以|希望|想请|我想[和跟]?)(?:大家|大伙儿?|邻居们?|咱们|社区|组织|一起|开个?会){1,4}(?:商量|议|讨论){1,2}(?:一议|一下|下)?)[:：,，。\\s]*");

    private static final Pattern DECIDES = Pattern.compile(
            "(?:大家|我们|咱们|会议|会上|最后|一致|那|就|还|另外|这么|这样|商量){0,9}(?:决定|议定|商定|决议|定下来|定了|说定|说好|结论)[了是]?[:：,，\\s]*(?![不了权])(.{3,})",
            Pattern.DOTALL);
    private static final String COUNT = "([0-9]{1,4}|[零一二两三四五六七八九十]{1,3})\\s*(?:个人|[人户票个位])?";
    private static final Pattern COUNT_FIRST = Pattern.compile("\\G" + COUNT + "([^0-9,，、;；。\\s]+)[,，、;；。\\s]*");
    private static final Pattern COUNT_LAST =
            Pattern.compile("\\G([^,，、;；。:：\\s]+?)的?有?[:：\\s]*" + COUNT + "(?:[,，、;；。\\s]+|$|(?=反对|弃权|不))");

    /** A name begins a clause. Only the first clause may have words before it: a later 费用由业委会负责 is a detail of the task. */
    private static final Pattern IN_CHARGE = Pattern.compile(
            "(?:^(?<before>[^,，。\\s]{1,60}?)(?:由|交给)|(?<![^,，。\\s])(?:由|请|让|交给)?)(?<who>[^,，。\\s由我咱谁不]{2,20}?)[来去]?"
                    + "(?:负责|牵头){1,2}+(?![人任的]|跟进)(?<task>[^,，。\\s]*+)");

    private static final Pattern FOLLOWS_UP =
            Pattern.compile("(?<![^,，。\\s])(?<who>[^,，。\\s]{1,12}?)(?:跟进|盯着|督促)(?:一下)?(?![^,，。\\s])");

    private MeetingLines() {}
    /** Returns the action items that a line decides; none if it is no decision. */
    public static List<String> resolutions(String line) {
        Matcher decides = DECIDES.matcher(line.strip());
        return !decides.matches() || line.matches(".*[吗?？]")
                ? List.of()
                : Stream.of(decides.group(1).split("[;；\\n]"))
                        .map(each -> each.strip().replaceFirst("^[1-9][.、)）]\\s*", ""))
                        .filter(each -> !each.isEmpty())
                        .toList();
    }
    /**
     * Reads 装六个充电桩，赵师傅负责，下周五前. Without a name the chair is responsible, without a day within two weeks. In
     * 业委会负责，赵师傅跟进 the owner is no colleague, and the chair follows it up unless the line names a colleague for that.
     *
     * @param people the colleagues by name or role
     */
    public static ActionItem.Draft actionItem(
            String line, Map<String, StaffMember> people, StaffMember chair, LocalDate today) {
        LocalDate due = ChineseDates.find(line, today).orElse(today.plusDays(DEFAULT_DAYS));
        Optional<String> inCharge = colleagueIn(namesIn(IN_CHARGE, line), people);
        String name = inCharge.or(() -> colleagueIn(line, people)).orElse("");
        String content = content(line, name);
        return withOwner(line, people, chair, due)
                .filter(owned -> inCharge.isEmpty())
                .orElse(new ActionItem.Draft(
                        content.isEmpty() ? line : content, people.getOrDefault(name, chair), due));
    }

    /** Empty if the line puts nobody in charge, or if the name cannot be told from the task. */
    private static Optional<ActionItem.Draft> withOwner(
            String line, Map<String, StaffMember> people, StaffMember chair, LocalDate due) {
        Matcher named = IN_CHARGE.matcher(line);
        // 赵师傅换灯，以后负责保养 goes on about the same person.
        if (!named.find()
                || (!named.group("task").isEmpty() && people.keySet().stream().anyMatch(line::startsWith))) {
            return Optional.empty();
        }
        // In 赵师傅办，费用业委会负责 a colleague has the task already.
        if (Stream.of(line.substring(0, named.start()).split("[,，。\\s]+"))
                .anyMatch(clause -> people.keySet().stream()
                        .anyMatch(name ->
                                clause.contains(name) && content(clause, name).isEmpty()))) {
            return Optional.empty();
        }
        String owner = ChineseDates.DAY.matcher(named.group("who")).replaceAll("");
        String rest = named.replaceFirst("${before}，${task}");
        String follower = colleagueIn(namesIn(FOLLOWS_UP, rest), people).orElse("我");
        String content = content(
                FOLLOWS_UP.matcher(rest).replaceAll(clause -> clause.group().contains(follower) ? "" : "$0"), "");
        return owner.length() < 2 || content.isEmpty()
                ? Optional.empty()
                : Optional.of(new ActionItem.Draft(content, people.getOrDefault(follower, chair), owner, due));
    }

    private static String namesIn(Pattern pattern, String line) {
        StringBuilder names = new StringBuilder();
        for (Matcher found = pattern.matcher(line); found.find(); ) {
            names.append(found.group("who")).append(' ');
        }
        return names.toString();
    }

    private static Optional<String> colleagueIn(String words, Map<String, StaffMember> people) {
        return people.keySet().stream().filter(words::contains).findFirst();
    }

    /** Leaves out the clauses that say only who and when. */
    private static String content(String line, String name) {
        return Stream.of(line.split("[,，。\\s]+"))
                .filter(clause -> !ChineseDates.DAY
                        .matcher(clause.replace(name, ""))
                        .replaceAll("")
                        .matches("(?:由|请|让|交给|来|去|负责|牵头|办|做|弄|装|好|完成?|在|于){0,9}"))
                .collect(Collectors.joining("，"));
    }
    /** Reads 赞成8 反对1 and 8户同意，2户不同意 as words with their counts; none if the line says anything else. */
    public static Map<String, Integer> hands(String line) {
        String counts = line.strip().replaceFirst("^(?:数错了|现场|举手|表决|结果){0,9}[:：,，\\s]*", "");
        for (Pattern pattern : List.of(COUNT_LAST, COUNT_FIRST)) {
            Map<String, Integer> hands = new LinkedHashMap<>();
            Matcher next = pattern.matcher(counts);
            int count = pattern.equals(COUNT_FIRST) ? 1 : 2;
            while (next.find()) {
                hands.put(next.group(3 - count), ChineseNumerals.parse(next.group(count)));
                if (next.end() == counts.length()) {
                    return hands;
                }
            }
        }
        return Map.of();
    }
    /** Returns what follows the words that announce a proposal; empty if the text does not begin with them. */
    public static Optional<String> announcedProposal(String words) {
        return Optional.of(PROPOSES.matcher(words))
                .filter(Matcher::lookingAt)
                .map(found -> words.substring(found.end()));
    }

    /** Makes a title of spoken words. It contains no names or telephone numbers that can be recognised. */
    public static String title(String words) {
        return Excerpt.of(
                PersonalData.remove(words).replaceFirst("(?<=[^，,])[，,]$", "").strip(), Topic.LONGEST_TITLE);
    }
}
