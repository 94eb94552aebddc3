package org.bandeng.directory.importer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.community.PeopleFile;
import org.bandeng.community.StaffContacts;
import org.bandeng.directory.importer.PersonNames.Person;
import org.bandeng.spreadsheet.CellText;
import org.bandeng.spreadsheet.Table.Column;

/** Reads the telephone numbers of staff. */
final class PhoneReader {

    private final Map<String, String> phones = new HashMap<>();
    private final Map<String, String> firstNumbersInTable = new HashMap<>();

    PhoneReader(List<PeopleFile.Row> stored) {
        stored.forEach(row -> phones.put(row.code(), row.phone()));
    }

    void startTable() {
        firstNumbersInTable.clear();
    }

    /** Returns a person's number; empty if it is unknown. */
    String of(String code) {
        return phones.getOrDefault(code, "");
    }

    /** Returns the first number that a row gives for the person in a column. */
    static Optional<String> numberIn(DirectoryRow row, Column owner) {
        return parts(row, filledColumns(row, owner)).stream()
                .filter(written -> !PhoneNumber.hasStrayDigits(written))
                .flatMap(written -> StaffContacts.numberIn(written).stream())
                .findFirst();
    }

    private static List<Column> filledColumns(DirectoryRow row, Column owner) {
        return row.table().columnsOf(Field.PHONE).stream()
                .filter(column -> !row.cell(column).isEmpty()
                        && row.table().mapping().ownerOf(column).equals(Optional.of(owner)))
                .toList();
    }

    private static List<String> parts(DirectoryRow row, List<Column> filled) {
        return filled.stream()
                .flatMap(column -> Stream.of(
                        PhoneNumber.withoutRemarks(row.cell(column)).split("[、,，;；/\\n]|(?<=[0-9]{7})\\s+", -1)))
                .filter(written -> written.chars().anyMatch(Character::isDigit))
                .toList();
    }

    /** Takes a person's first number. An empty or unreadable cell leaves the stored one, and refuses no file. */
    void read(DirectoryRow row, Column owner, List<Person> people) {
        List<Column> filled = filledColumns(row, owner);
        List<String> parts = parts(row, filled);
        Optional<String> number = numberIn(row, owner);
        if (number.isPresent() && people.size() == 1) {
            Person person = people.get(0);
            String kept = firstNumbersInTable.computeIfAbsent(person.code(), code -> number.get());
            phones.put(person.code(), kept);
            filled.stream()
                    .filter(column -> PhoneNumber.hasRemark(row.cell(column)))
                    .forEach(column -> row.readAs(column.name(), row.cell(column), kept));
            if (!parts.stream().map(StaffContacts::numberIn).allMatch(Optional.of(kept)::equals)) {
                row.notice(filled.get(0).name(), Notice.FURTHER_PHONE, person.name() + " " + kept);
            }
        } else if (!filled.isEmpty() && !people.isEmpty()) {
            boolean spoiled = CellText.isSpoiled(row.cell(filled.get(0)));
            row.notice(
                    filled.get(0).name(),
                    spoiled ? Notice.SPOILED_PHONE : Notice.PHONE,
                    people.get(0).name());
        }
    }
}
