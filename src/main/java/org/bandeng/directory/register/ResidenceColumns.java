package org.bandeng.directory.register;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.directory.register.RegisterColumns.Meaning;
import org.bandeng.spreadsheet.CellText;
import org.bandeng.spreadsheet.ColumnNames;
import org.bandeng.spreadsheet.Sheet;
import org.bandeng.spreadsheet.Table;

/**
 * Decides which columns can say that a row's person no longer lives there. The same words stand under 配偶情况 and 户籍状态, so any
 * column that is not known to be about the person's own residence counts only if the user says so.
 */
final class ResidenceColumns {

    private static final Pattern STATUS = Pattern.compile("(?:本人|当前)?(?:(?:人员|住户|居民)?状态|(?:居住|入住)(?:状态|情况|状况))");

    /** In or after such a header, 状态 and 迁出时间 may be about somebody or something else. */
    private static final Pattern OTHER_SUBJECT =
            Pattern.compile("[配丧]偶|老伴|爱人|[夫妻父母儿婚车]|子女|[家亲遗]属|失独|户[籍口]|租[户客赁]|出租|党");

    private final Set<Table.Column> own = new HashSet<>();
    private final List<Table.Column> all = new ArrayList<>();

    /** The column with the name of the person whom a column is about, if that is not the row's first person. */
    private final Map<Table.Column, Table.Column> subjects = new HashMap<>();

    ResidenceColumns(Table table, Map<Table.Column, Meaning> meanings, ColumnChoices choices) {
        List<Table.Column> names = table.columns().stream()
                .filter(column -> meanings.get(column) == Meaning.NAME)
                .toList();
        for (Table.Column column : table.columns()) {
            boolean headed = meanings.get(column) == Meaning.GONE && table.hasValues(column);
            if (names.contains(column)
                    || !(headed || table.rows().stream().anyMatch(row -> OccupantReader.saysGone(row.cell(column))))) {
                continue;
            }
            all.add(column);
            boolean known =
                    headed || STATUS.matcher(ColumnNames.plain(column.header())).matches();
            if (known && !mayBeAboutAnother(column, table, names)) {
                own.add(column);
                names.stream()
                        .skip(1)
                        .filter(name -> isBesideOnly(name, column))
                        .forEach(name -> subjects.put(column, name));
            } else if (choices.askWhetherGone(column)) {
                own.add(column);
            }
        }
    }

    private static boolean mayBeAboutAnother(Table.Column column, Table table, List<Table.Column> names) {
        int name = names.stream()
                .mapToInt(Table.Column::index)
                .filter(index -> index < column.index())
                .max()
                .orElse(-1);
        boolean ownGroup = column.group().isEmpty()
                || names.stream().anyMatch(each -> each.group().equals(column.group()));
        // A bracket may name anybody, unless it gives the form of a date.
        boolean qualified = column.header().matches(".*[（(](?![年Yy]|是/否).*");
        return !ownGroup
                || qualified
                || table.columns().stream()
                        .filter(each -> each.index() > name && each.index() <= column.index())
                        .anyMatch(each -> changesSubject(each, column));
    }

    /** After 户籍状态, a bare 迁出时间 is unclear. 居住状态 is so only after another person's name. */
    private static boolean changesSubject(Table.Column earlier, Table.Column status) {
        Matcher subject = OTHER_SUBJECT.matcher(CellText.fold(earlier.header()));
        boolean explicit = !earlier.equals(status)
                && (status.header().contains("住") || status.header().contains("本人"));
        return RegisterColumns.namesOtherPerson(earlier) || (explicit ? subject.matches() : subject.find());
    }

    /** A status after a list of the family is that of the whole row. After any other name, it is that person's. */
    private static boolean isBesideOnly(Table.Column name, Table.Column status) {
        return name.index() < status.index() && !name.header().contains("成员");
    }

    boolean isRead(Table.Column column) {
        return own.contains(column);
    }

    /** Returns whether a cell is about the residence of somebody whom its row names. */
    boolean counts(Table.Column column, Sheet.Row row) {
        Table.Column name = subjects.get(column);
        return own.contains(column) && (name == null || !Tags.isNothing(row.cell(name)));
    }

    /** Returns the columns that say of somebody that they are gone. */
    List<Table.Column> all() {
        return all;
    }
}
