package org.bandeng.directory.importer;

import static org.bandeng.directory.importer.DirectoryQuestion.NEW_PERSON;
import static org.bandeng.directory.importer.DirectoryQuestion.ONE_NAME;
import static org.bandeng.directory.importer.DirectoryQuestion.SEVERAL;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.PeopleFile;
import org.bandeng.directory.importer.ColumnMapping.Dialect;
import org.bandeng.directory.importer.DirectoryMistake.Kind;
import org.bandeng.directory.importer.Findings.Options;
import org.bandeng.spreadsheet.CellText;

/** Reads the names in a cell, and finds whom they mean among the stored people and those of earlier rows. */
final class PersonNames {

    private static final int MAX_LENGTH = 20;
    private static final Pattern PADDING = Pattern.compile("(?<=\\p{IsHan}) | (?=\\p{IsHan})");
    private static final Pattern PHONE = Pattern.compile("[(（:：]?[0-9][-0-9]{6,14}(?: ?[(（][^()（）]*[)）])?[)）]?");
    private static final Pattern SPACED_NAMES = Pattern.compile("\\p{IsHan}{2,4}(?: \\p{IsHan}{2,4}){1,20}");
    private static final Pattern VACANT = Pattern.compile("[(（]?(?:待定|待补|待招|空缺|暂缺|空岗|缺)[)）]?");

    private final Map<String, Set<Person>> byName = new HashMap<>();
    private final Map<String, Person> byCode = new HashMap<>();

    /** @param code the name, unless the person has a staff number */
    record Person(String code, String name) {}

    PersonNames(List<PeopleFile.Row> stored) {
        stored.forEach(row -> remember(new Person(row.code(), row.name())));
    }

    /** Removes the spaces with which offices align names: 陈　秀英. Those between Latin words stay. */
    static String withoutPadding(String name) {
        return PADDING.matcher(CellText.oneLine(name)).replaceAll("");
    }

    /**
     * Returns the people in a cell; empty if it has an error or waits for an answer.
     *
     * @param narrow returns those of some namesakes whom the row may mean
     */
    List<Person> read(DirectoryRow row, String column, String written, UnaryOperator<List<Person>> narrow) {
        if (!row.is(Dialect.EXPORT) && VACANT.matcher(written).matches()) {
            row.notice(column, Notice.VACANT, written);
            return List.of();
        }
        boolean literal = row.is(Dialect.EXPORT) || byCode.containsKey(written);
        List<String> names = literal ? List.of(written) : names(row, column, written);
        String code = row.is(Dialect.OFFICE) ? CellText.asDigits(row.cell(Field.CODE)) : row.cell(Field.CODE);
        if (names.stream().anyMatch(name -> name.isEmpty() || name.length() > MAX_LENGTH)
                || names.isEmpty()
                || code.length() > 5 * MAX_LENGTH
                || (names.size() > 1 && !code.isEmpty())) {
            row.mistake(column, Kind.NAME, String.valueOf(MAX_LENGTH), DirectoryTable.excerpt(written));
            return List.of();
        }
        List<Person> people = names.stream()
                .flatMap(
                        name -> (code.isEmpty() ? find(row, column, name, narrow) : numbered(row, code, name)).stream())
                .toList();
        people.forEach(this::remember);
        if (people.size() == names.size()) {
            row.readAs(column, written, people.stream().map(Person::name).collect(Collectors.joining(" + ")));
        }
        return people;
    }

    private static List<String> names(DirectoryRow row, String column, String written) {
        List<String> names = new ArrayList<>();
        for (String part : PHONE.matcher(written).replaceAll("、").split("[、,，;；/\\n]", -1)) {
            String name = CellText.oneLine(part).strip();
            boolean several = SPACED_NAMES.matcher(name).matches()
                    && row.ask(column, Kind.LIST, Options.of(SEVERAL, SEVERAL, ONE_NAME), name)
                            .equals(SEVERAL);
            names.addAll(several ? List.of(name.split(" ", -1)) : List.of(withoutPadding(name)));
        }
        names.removeIf(String::isEmpty);
        names.stream()
                .filter(name -> !name.matches("[\\p{L}\\p{M}·•. ?]+"))
                .forEach(name -> row.notice(column, Notice.ODD_NAME, DirectoryTable.excerpt(name)));
        return names;
    }

    private Optional<Person> find(DirectoryRow row, String column, String name, UnaryOperator<List<Person>> narrow) {
        List<Person> all = List.copyOf(byName.getOrDefault(CellText.fold(name), Set.of()));
        if (all.isEmpty() || (byCode.containsKey(name) && !row.is(Dialect.OFFICE))) {
            return Optional.of(new Person(name, name));
        }
        List<Person> namesakes = row.is(Dialect.OFFICE) ? narrow.apply(all) : all;
        if (namesakes.isEmpty()) {
            return Optional.of(another(name));
        }
        if (namesakes.size() == 1 && all.size() > 1) {
            return Optional.of(namesakes.get(0));
        }
        return namesakes.stream()
                .filter(each -> each.code.equals(each.name) || each.code.equals(name))
                .filter(any -> namesakes.stream().noneMatch(each -> each.code.startsWith(name + "-")))
                .findFirst()
                .or(() -> ask(row, column, name, namesakes));
    }

    /** A namesake without a staff number gets one: 王芳-2. */
    private Person another(String name) {
        String code = name;
        for (int number = 2; byCode.containsKey(code); number++) {
            code = name + "-" + number;
        }
        return new Person(code, name);
    }

    private Optional<Person> ask(DirectoryRow row, String column, String name, List<Person> namesakes) {
        List<String> codes = namesakes.stream().map(Person::code).toList();
        // In the own formats, a row without a staff number has always been another person.
        String likely = !row.is(Dialect.OFFICE) ? NEW_PERSON : codes.size() == 1 ? codes.get(0) : "";
        List<String> options =
                Stream.concat(codes.stream(), Stream.of(NEW_PERSON)).toList();
        String answer = row.ask(column, Kind.WHICH_PERSON, new Options(options, likely, false), name);
        return answer.equals(NEW_PERSON) ? Optional.of(another(name)) : Optional.ofNullable(byCode.get(answer));
    }

    /** Excel drops the zeros of 007, and a new list may count from 1 again. Either would mix people up. */
    private Optional<Person> numbered(DirectoryRow row, String code, String name) {
        Person before = byCode.get(code);
        String header = row.table().headerOf(Field.CODE);
        if (before == null && !row.is(Dialect.EXPORT) && byName.containsKey(CellText.fold(name))) {
            row.notice(header, Notice.NAMESAKE, name + " " + code);
        } else if (before != null && !before.name.equals(name)) {
            row.notice(header, Notice.RENAMED, code + ": " + before.name + " → " + name);
        }
        return Optional.of(new Person(code, name));
    }

    private void remember(Person person) {
        if (!person.equals(byCode.put(person.code, person))) {
            byName.computeIfAbsent(CellText.fold(person.name), key -> new LinkedHashSet<>())
                    .add(person);
        }
    }
}
