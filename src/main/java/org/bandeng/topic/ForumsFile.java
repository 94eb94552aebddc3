package org.bandeng.topic;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.publishing.FeatureFile;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.YamlFile;
import org.bandeng.yaml.YamlMap;

/** Reads {@code forums.yaml}. */
public final class ForumsFile implements FeatureFile<Forums> {

    private static final Pattern ID = Pattern.compile("[a-z][a-z0-9-]{1,30}");
    private static final Pattern DAYS = Pattern.compile("([0-9]{1,3})d");
    private static final int LONGEST_NAME = 12;

    private static final List<String> REACHES =
            Stream.of(Forum.Reach.values()).map(Forum.Reach::code).toList();

    private final Map<String, List<String>> parties = new HashMap<>();

    @Override
    public String name() {
        return "forums.yaml";
    }

    @Override
    public Class<Forums> type() {
        return Forums.class;
    }

    @Override
    public Forums defaultValue() {
        return Forums.DEFAULT;
    }

    @Override
    public Forums read(String name, String text, Set<String> categories, List<Problem> problems) {
        YamlFile file = new YamlFile(name);
        Forums forums = file.read(text).map(new ForumsFile()::forums).orElse(Forums.DEFAULT);
        problems.addAll(file.problems());
        return forums;
    }

    private Forums forums(YamlMap top) {
        top.allowOnly(List.of("forums", "hot", "parties", "responsibilities"));
        top.map("parties").ifPresent(lists -> lists.names().forEach(name -> parties.put(name, lists.texts(name))));
        List<Forum> all = new ArrayList<>();
        top.map("forums")
                .ifPresentOrElse(
                        each -> each.names()
                                .forEach(id -> each.map(id).ifPresent(map -> all.add(forum(id, each, map)))),
                        () -> top.problem("\"forums\" is missing: nobody could deliberate anywhere"));

        all.sort(Comparator.comparing(Forum::reach));
        return new Forums(
                all,
                top.map("hot").map(each -> hot(each, all)).orElse(Forums.DEFAULT.hot()),
                top.map("responsibilities").map(ForumsFile::responsibilities).orElse(List.of()));
    }

    /** 电梯: 物业 */
    private static List<Forums.Responsibility> responsibilities(YamlMap map) {
        return map.names().stream()
                .map(subject -> new Forums.Responsibility(subject, map.text(subject)))
                .filter(each -> !each.who().isEmpty())
                .toList();
    }

    private Forum forum(String id, YamlMap all, YamlMap map) {
        // Files of earlier versions have "support"; it has no effect.
        map.allowOnly(List.of("name", "reach", "convenor", "parties", "support"));
        if (!ID.matcher(id).matches()) {
            all.problemAt(
                    id,
                    "\"%s\" is no id; write small letters, digits and hyphens, such as street-council".formatted(id));
        }
        String name = map.text("name");
        if (name.length() > LONGEST_NAME) {
            map.problemAt("name", "a name of at most %d characters fits where it is shown".formatted(LONGEST_NAME));
        }

        int reach = map.oneOf("reach", REACHES).map(REACHES::indexOf).orElse(0);
        String list =
                map.has("parties") ? map.oneOf("parties", parties.keySet()).orElse("") : "";
        String convenor = map.optionalText("convenor").orElse("");
        return new Forum(id, name, Forum.Reach.values()[reach], convenor, parties.getOrDefault(list, List.of()));
    }

    private static Forums.Hot hot(YamlMap map, List<Forum> all) {
        map.allowOnly(List.of("tickets", "within", "forum"));
        long tickets = map.number("tickets", 0);
        if (tickets == 1 || tickets < 0) {
            map.problemAt("tickets", "from how many reports of one problem on: 2 or more; 0 is never");
        }
        String forum = map.oneOf("forum", all.stream().map(Forum::id).toList()).orElse("");
        return new Forums.Hot((int) Math.max(0, tickets), days(map), forum);
    }

    private static Duration days(YamlMap map) {
        String within = map.optionalText("within").orElse("60d");
        Matcher days = DAYS.matcher(within);
        if (!days.matches()) {
            map.problemAt("within", "\"%s\" are no days; write for example 60d".formatted(within));
            return Forums.DEFAULT.hot().within();
        }
        return Duration.ofDays(Long.parseLong(days.group(1)));
    }
}
