package org.bandeng.directory.importer;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.PeopleFile;
import org.bandeng.directory.editor.KnownPlaces;
import org.bandeng.directory.importer.DirectoryMistake.Kind;
import org.bandeng.directory.importer.Findings.Options;
import org.bandeng.directory.importer.PersonNames.Person;
import org.bandeng.spreadsheet.CellText;
import org.bandeng.spreadsheet.Table.Column;

/** Tells apart people who have one name and no staff number, by their telephone numbers and their compounds. */
final class Namesakes {

    private static final Pattern VOLUNTEER = Pattern.compile("红色?管家|[楼栋门元]组?长|小组长|志愿|微网格");

    private final KnownPlaces known;
    private final PhoneReader phones;

    /** An empty name stands for a grid or the whole area. */
    private final Map<String, Set<String>> compoundsByCode = new HashMap<>();

    private final Set<List<String>> namesAndNumbersInTable = new HashSet<>();

    Namesakes(KnownPlaces known, PhoneReader phones, List<PeopleFile.Row> stored) {
        this.known = known;
        this.phones = phones;
        stored.forEach(this::add);
    }

    /** Whether a title is that of a resident who helps in their own compound. */
    static boolean isVolunteer(String title) {
        return VOLUNTEER.matcher(title).find();
    }

    void startTable(List<DirectoryRow> rows) {
        namesAndNumbersInTable.clear();
        for (DirectoryRow row : rows) {
            Stream.of(Field.NAME, Field.HOLDER)
                    .flatMap(field -> row.table().columnsOf(field).stream())
                    .forEach(column -> PhoneReader.numberIn(row, column)
                            .ifPresent(number ->
                                    namesAndNumbersInTable.add(List.of(CellText.fold(row.cell(column)), number))));
        }
    }

    void add(PeopleFile.Row post) {
        compoundsByCode.computeIfAbsent(post.code(), any -> new HashSet<>()).add(compoundOf(post.scope()));
    }

    /** Returns those of some namesakes whom a cell may mean; empty if it means another person. */
    List<Person> narrow(DirectoryRow row, Column column, List<Person> all, Supplier<List<String>> areas) {
        String name = all.get(0).name();
        // The number beside several names is nobody's.
        String phone = PhoneReader.numberIn(row, column)
                .filter(any -> CellText.fold(row.cell(column)).equals(CellText.fold(name)))
                .orElse("");
        List<Person> reached = only(all, each -> !phone.isEmpty() && phone.equals(phones.of(each.code())));
        if (!reached.isEmpty()) {
            return reached;
        }
        // Whoever stands elsewhere in the table with their known number has not changed it. In one compound, the other
        // is rather a duty number.
        List<Person> possible = only(
                all,
                each -> phone.isEmpty()
                        || known.compounds().size() < 2
                        || !namesAndNumbersInTable.contains(List.of(CellText.fold(name), phones.of(each.code()))));
        if (possible.isEmpty()) {
            row.notice(column.name(), Notice.TWO_PEOPLE, name);
            return possible;
        }
        boolean otherPhone = !phone.isEmpty()
                && possible.stream().noneMatch(each -> phones.of(each.code()).isEmpty());
        List<Person> meant = byCompound(row, column, possible, otherPhone, areas);
        if (otherPhone && !meant.isEmpty()) {
            row.notice(column.name(), Notice.NEW_PHONE, name);
        }
        return meant;
    }

    /** One electrician often serves several compounds, and one volunteer seldom does. */
    private List<Person> byCompound(
            DirectoryRow row, Column column, List<Person> people, boolean otherPhone, Supplier<List<String>> areas) {
        if (known.compounds().size() < 2
                || !(ScopeReader.namesAreas(row.table()) || row.table().has(Field.COMPOUND))) {
            return people;
        }
        Set<String> here = areas.get().stream().map(this::compoundOf).collect(Collectors.toSet());
        List<Person> near =
                only(people, each -> mayMeet(here, compoundsByCode.getOrDefault(each.code(), here), otherPhone));
        if (!near.isEmpty()) {
            return near;
        }
        boolean another = otherPhone || isVolunteer(column.group() + column.header() + row.cell(Field.ROLE));
        Options options = Options.of(
                another ? DirectoryQuestion.NEW_PERSON : DirectoryQuestion.SAME_PERSON,
                DirectoryQuestion.NEW_PERSON,
                DirectoryQuestion.SAME_PERSON);
        return row.ask(column.name(), Kind.SAME_PERSON, options, people.get(0).name())
                        .equals(DirectoryQuestion.SAME_PERSON)
                ? people
                : List.of();
    }

    private static boolean mayMeet(Set<String> here, Set<String> theirs, boolean otherPhone) {
        return here.isEmpty()
                || !Collections.disjoint(here, theirs)
                || (!otherPhone && (here.contains("") || theirs.contains("")));
    }

    private String compoundOf(String scope) {
        return known.place(scope).map(place -> place.compound().name()).orElse("");
    }

    private static List<Person> only(List<Person> people, Predicate<Person> wanted) {
        return people.stream().filter(wanted).toList();
    }
}
