package org.bandeng.directory.importer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.directory.editor.KnownPlaces.Node;
import org.bandeng.spreadsheet.ColumnNames;
import org.bandeng.spreadsheet.Table;
import org.bandeng.spreadsheet.Table.Column;

/** Recognises a table of shops. Its street is a compound, each shop's number a spot, and the shop's name an alias of that spot. */
final class ShopColumns {

    private static final Pattern STREET = Pattern.compile("(?:所[属在])?(?:街道?|街区|商业街|道路|路段?)(?:名称?)?");
    private static final Pattern NUMBER = Pattern.compile("(?:营业房|门面房?|商铺|店铺|铺位|铺面?)编?号|营业房|铺位");
    private static final Pattern NAME = Pattern.compile("(?:商户|商家|商铺|店铺|门店|店)名称?|商户|招牌");
    private static final Pattern DOOR = Pattern.compile("门牌号?|房号");

    private static final Pattern NUMBERED_SHOP = Pattern.compile("([0-9]+号)(?:营业房|门面房?|商铺|店铺|铺位?)");

    private ShopColumns() {}

    /** Adds to a shop's aliases the address that residents say: 柳荫街2号 for 2号营业房. In a compound, that would be a building. */
    static List<String> withAddress(DirectoryRow row, Node place, List<String> aliases) {
        Matcher shop = NUMBERED_SHOP.matcher(place.name());
        return matches(STREET, row.table().headerOf(Field.COMPOUND)) && shop.matches()
                ? Stream.concat(aliases.stream(), Stream.of(place.compound().name() + shop.group(1)))
                        .distinct()
                        .toList()
                : aliases;
    }

    static boolean isHeader(String header) {
        return matches(NUMBER, header) || matches(NAME, header);
    }

    /** Returns the meaning of the columns that name shops; empty for any other table. */
    static Map<Column, Field> in(Table table, boolean hasCompound) {
        Optional<Column> name = columns(table, NAME).findFirst();
        Optional<Column> number = columns(table, NUMBER)
                .findFirst()
                .or(() -> name.flatMap(any -> columns(table, DOOR).findFirst()));
        Map<Column, Field> fields = new LinkedHashMap<>();
        name.ifPresent(column -> fields.put(column, number.isPresent() ? Field.ALIASES : Field.SPOT));
        number.ifPresent(column -> fields.put(column, Field.SPOT));
        if (!fields.isEmpty() && !hasCompound) {
            // 街道 is also the word for a town's government.
            columns(table, STREET)
                    .filter(column -> table.rows().stream()
                            .noneMatch(row -> row.cell(column).matches(".*(?:街道|办事处|镇|乡)")))
                    .findFirst()
                    .ifPresent(column -> fields.put(column, Field.COMPOUND));
        }
        return fields;
    }

    private static Stream<Column> columns(Table table, Pattern header) {
        return table.columns().stream().filter(column -> matches(header, column.header()) && table.hasValues(column));
    }

    private static boolean matches(Pattern pattern, String header) {
        return pattern.matcher(ColumnNames.plain(header)).matches();
    }
}
