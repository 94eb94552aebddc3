package org.bandeng.directory.register;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bandeng.spreadsheet.CellText;
import org.bandeng.spreadsheet.ColumnNames;

/** The usual tags of a register, in their usual wordings. Only these are taken from a remark. */
final class Tags {

    static final String TENANT = "租户";

    /** The first word of a line is the tag. */
    private static final Map<String, String> BY_WORDING = """
            独居 独居老人 独居长者
            租户 租客 租住 租房 租赁 承租 出租 出租房 出租屋 出租户 已出租
            自住 业主自住
            空置 空置房 空房 空关 无人居住
            空巢 空巢老人
            孤寡 孤寡老人
            高龄 高龄老人
            残疾 残疾人
            低保 低保户
            行动不便""".lines()
            .map(line -> List.of(line.split(" ", -1)))
            .flatMap(words -> words.stream().map(word -> Map.entry(word, words.get(0))))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    private static final Set<String> YES = Set.of("是", "√", "✓", "✔", "1", "y", "yes", "true", "有");
    private static final Set<String> NOTHING =
            Set.of("", "否", "不是", "无", "没有", "×", "x", "0", "n", "no", "false", "-", "—", "/", "暂无");

    private Tags() {}

    /** Finds the tag that a whole word means. 非独居 means none. */
    static Optional<String> of(String word) {
        return Optional.ofNullable(BY_WORDING.get(CellText.fold(word)));
    }

    /** Finds the tag that a header such as 是否独居 asks about. */
    static Optional<String> ofHeader(String header) {
        return of(ColumnNames.plain(header).replaceFirst("^是否为?", ""));
    }

    static boolean isMentionedIn(String text) {
        return BY_WORDING.keySet().stream().anyMatch(text::contains);
    }

    static boolean isYes(String cell) {
        return YES.contains(CellText.fold(cell));
    }

    /** Whether a cell is empty or says no. */
    static boolean isNothing(String cell) {
        return NOTHING.contains(CellText.fold(cell));
    }
}
