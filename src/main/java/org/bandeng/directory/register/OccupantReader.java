package org.bandeng.directory.register;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.community.household.Occupant;
import org.bandeng.community.household.Vehicles;
import org.bandeng.directory.register.Findings.Kind;
import org.bandeng.spreadsheet.CellText;
import org.bandeng.spreadsheet.Sheet;
import org.bandeng.spreadsheet.Table;
import org.jspecify.annotations.Nullable;

/**
 * Reads the people of one row. A number or tag belongs to the name on its left, or else to the first name. Findings name the
 * column and never quote a cell.
 */
final class OccupantReader {

    /** A number with the letters and signs that a document's number may have. */
    private static final Pattern NUMBER =
            Pattern.compile("[(（]?(?:身份证号?码?|电话|手机号?)?[:：]?[A-Za-z]{0,2}\\p{Nd}[\\p{Nd}\\s*.\\p{Pd}]{2,}+[xXｘＸ]?[)）]?");

    /** No cell with names, numbers or tags is longer, except a remark, whose start is enough. */
    private static final int MAX_CELL_LENGTH = 500;

    static final Pattern GONE = Pattern.compile("已故|已?(?:去世|过世|死亡|迁出|搬走|搬离|搬出|迁走|退租|退房)");

    private static final Pattern OWNER = Pattern.compile("业主|房主|户主|产权");

    /** 刘芳（妻）. */
    private static final Pattern REMARKED_NAME = Pattern.compile("([^(（]+)[(（]([^()（）]*)[)）]");

    /** Names of two characters are padded to the width of three. */
    private static final Pattern PADDED_NAME = Pattern.compile("^(\\p{IsHan}) (\\p{IsHan})$");

    private static final Pattern BETWEEN_NAMES = Pattern.compile("(?<=[\\p{IsHan})）]{2})[ \\t　]+(?=\\p{IsHan}{2})");

    private final BiConsumer<Kind, String> findings;
    private final List<Person> people = new ArrayList<>(List.of(new Person()));

    /** The people of the last cell with names. */
    private final List<Person> named = new ArrayList<>();

    private Person current = people.get(0);
    private Person lastNamed = current;
    private boolean seenName;
    private String status = "";

    /** The column whose date of moving out has come; empty if there is none. */
    private String dated = "";

    private Vehicles vehicles = Vehicles.NONE;
    private @Nullable Person carOwner;

    private static final class Person {
        String name = "";
        boolean gone;
        boolean owner;
        Vehicles vehicles = Vehicles.NONE;
        final List<String> phones = new ArrayList<>();
        final List<String> tags = new ArrayList<>();
    }

    private OccupantReader(BiConsumer<Kind, String> findings) {
        this.findings = findings;
    }

    /** The people of a row who live there, and the names of those who no longer do. */
    record People(List<Occupant> present, List<String> gone) {
        boolean isEmpty() {
            return present.isEmpty() && gone.isEmpty();
        }
    }

    static People read(Sheet.Row row, RegisterColumns columns, LocalDate today, BiConsumer<Kind, String> findings) {
        OccupantReader reader = new OccupantReader(findings);
        columns.all().forEach((column, meaning) -> {
            String whole = CellText.withoutZeroFraction(row.cell(column));
            String cell = Tags.isNothing(whole) ? "" : Excerpt.start(whole, MAX_CELL_LENGTH);
            switch (meaning) {
                case NAME -> reader.readNames(cell, column);
                case PHONE -> reader.readPhones(cell, column);
                case TAGS -> reader.readTags(saysGone(cell) ? "" : cell, column);
                case PLATE -> reader.readPlates(cell, column);
                case BAY -> reader.readBays(cell, column);
                case FLAG -> reader.readFlag(cell, column);
                case REMARK -> reader.readRemark(cell, column);
                default -> {}
            }
        });
        columns.residence().all().forEach(column -> reader.readResidence(row, column, columns, today));
        reader.applyStatus();
        reader.applyDate();
        reader.assignVehicles();
        List<Occupant> present = reader.people.stream()
                .filter(person -> !person.gone)
                .map(person -> new Occupant(person.name, person.phones, person.tags, person.vehicles))
                .filter(occupant -> !occupant.isEmpty())
                .toList();
        return new People(
                present,
                reader.people.stream()
                        .filter(person -> person.gone && !person.name.isEmpty())
                        .map(person -> person.name)
                        .toList());
    }

    static boolean saysGone(String cell) {
        return GONE.matcher(cell).matches();
    }

    private void readResidence(Sheet.Row row, Table.Column column, RegisterColumns columns, LocalDate today) {
        String cell = Excerpt.start(CellText.withoutZeroFraction(row.cell(column)), MAX_CELL_LENGTH);
        if (!saysGone(cell) && (columns.all().get(column) != RegisterColumns.Meaning.GONE || Tags.isNothing(cell))) {
            return;
        }
        if (columns.residence().counts(column, row)) {
            readGone(cell, column, today);
        } else {
            findings.accept(Kind.MAYBE_GONE, column.group() + column.name());
        }
    }

    private void readGone(String cell, Table.Column column, LocalDate today) {
        if (Tags.isYes(cell) || saysGone(cell)) {
            status = column.header() + "=" + cell;
        } else {
            LocalDate day = MoveOutDate.parse(cell).orElse(null);
            if (day == null || day.isAfter(today)) {
                findings.accept(day == null ? Kind.UNREADABLE_MOVE_OUT : Kind.MOVES_OUT_LATER, column.name());
            } else {
                dated = column.name();
            }
        }
    }

    /** The end of a lease says nothing of the owner. */
    private void applyDate() {
        if (dated.isEmpty()) {
            return;
        }
        List<Person> meant = people.stream()
                .filter(person ->
                        (!person.name.isEmpty() || people.size() == 1) && !(person.owner && dated.contains("退")))
                .toList();
        if (meant.size() == 1) {
            meant.get(0).gone = true;
            findings.accept(Kind.MOVED_OUT, dated);
        } else if (!meant.isEmpty()) {
            findings.accept(Kind.SOMEBODY_MOVED_OUT, dated);
        }
    }

    /** Among several people, nobody can tell who is meant. */
    private void applyStatus() {
        long count = people.stream().filter(person -> !person.name.isEmpty()).count();
        if (!status.isEmpty() && count == 1 && !(lastNamed.owner && status.contains("退"))) {
            leaveOut(lastNamed, status);
        } else if (!status.isEmpty() && count > 1) {
            findings.accept(Kind.SOMEBODY_GONE, status);
        }
    }

    private void leaveOut(Person person, String word) {
        person.gone = true;
        findings.accept(Kind.GONE, word);
    }

    private void readNames(String cell, Table.Column column) {
        current = seenName ? newPerson() : current;
        seenName = true;
        named.clear();
        int before = people.size();
        String withoutNumbers = NUMBER.matcher(cell).replaceAll("、");
        if (!withoutNumbers.equals(cell)) {
            findings.accept(Kind.NUMBER_IN_NAME, column.name());
        }
        for (String part : Occupant.parts(BETWEEN_NAMES.matcher(withoutNumbers).replaceAll("、"))) {
            Matcher remarked = REMARKED_NAME.matcher(part);
            String remark = remarked.matches() ? remarked.group(2) : "";
            String name = PADDED_NAME
                    .matcher(CellText.oneLine(remarked.matches() ? remarked.group(1) : part)
                            .strip())
                    .replaceFirst("$1$2");
            if (Tags.of(name).isPresent()) {
                current.tags.add(Tags.of(name).orElseThrow());
            } else if (!Occupant.isName(name) || saysGone(name) || CellText.isSpoiled(cell)) {
                findings.accept(Kind.UNREADABLE_NAME, column.name());
            } else {
                addName(name, remark, column.group() + column.header());
                carOwner = column.header().contains("车主") ? current : carOwner;
            }
        }
        // One number after a list of the family is that of its head.
        if (people.size() > before && column.header().contains("成员")) {
            current = people.get(0);
        }
    }

    private void addName(String name, String remark, String header) {
        Person person = current.name.isEmpty() ? current : newPerson();
        person.name = name;
        named.add(person);
        Tags.of(remark).ifPresent(person.tags::add);
        if (saysGone(remark)) {
            leaveOut(person, remark);
        }
        person.owner = OWNER.matcher(header).find();
        if (header.contains("租")) {
            person.tags.add(Tags.TENANT);
        }
        lastNamed = current;
    }

    private Person newPerson() {
        Person person = new Person();
        people.add(person);
        return person;
    }

    /** As many numbers as names are paired in order. Otherwise nobody can tell whose they are. */
    private void readPhones(String cell, Table.Column column) {
        List<String> numbers = new ArrayList<>();
        for (String part : Occupant.parts(CellText.asDigits(cell))) {
            Kind otherwise = CellText.isSpoiled(part) ? Kind.SPOILED_PHONE : Kind.UNREADABLE_PHONE;
            Occupant.phonesIn(part)
                    .filter(any -> !PhoneNumber.hasStrayDigits(part))
                    .ifPresentOrElse(numbers::addAll, () -> findings.accept(otherwise, column.name()));
        }
        boolean paired = numbers.size() == named.size() && named.contains(current);
        for (int i = 0; i < numbers.size(); i++) {
            (paired ? named.get(i) : current).phones.add(numbers.get(i));
        }
        if (named.size() > 1 && !numbers.isEmpty()) {
            findings.accept(paired ? Kind.PHONES_IN_ORDER : Kind.PHONES_TO_FIRST, column.name());
        }
    }

    private void readPlates(String cell, Table.Column column) {
        List<String> plates = Vehicles.platesIn(cell, () -> findings.accept(Kind.UNREADABLE_PLATE, column.name()));
        if (!plates.isEmpty()
                && cell.chars().filter(Character::isLetterOrDigit).count()
                        > String.join("", plates).length()) {
            findings.accept(Kind.BESIDE_PLATE, column.name());
        }
        vehicles = vehicles.plus(new Vehicles(plates, List.of()));
    }

    private void readBays(String cell, Table.Column column) {
        // 1,024 is two bays, or one that was formatted as a number.
        if (cell.matches("[1-9],[0-9]{3}")) {
            findings.accept(Kind.UNREADABLE_BAY, column.name());
            return;
        }
        List<String> bays = Vehicles.baysIn(cell, () -> findings.accept(Kind.UNREADABLE_BAY, column.name()));
        vehicles = vehicles.plus(new Vehicles(List.of(), bays));
    }

    /** Among several people, of whom none is called 车主, nobody can tell who drives. The car is then the flat's. */
    private void assignVehicles() {
        List<Person> all =
                people.stream().filter(person -> !person.name.isEmpty()).toList();
        Person owner = Objects.requireNonNullElseGet(carOwner, () -> all.size() == 1 ? all.get(0) : newPerson());
        owner.vehicles = vehicles;
    }

    private void readTags(String cell, Table.Column column) {
        for (String word : Occupant.words(cell)) {
            // 重点人群：是 names no tag, and a number in groups would pass as several short ones.
            if (Occupant.isTag(word)
                    && !Tags.isYes(word)
                    && word.chars().filter(Character::isLetter).count() > 1) {
                lastNamed.tags.add(Tags.of(word).orElse(word));
            } else {
                findings.accept(Kind.UNREADABLE_TAG, column.name());
            }
        }
    }

    private void readFlag(String cell, Table.Column column) {
        String tag = Tags.ofHeader(column.header()).orElseThrow();
        if (Tags.isYes(cell) || Tags.of(cell).filter(tag::equals).isPresent()) {
            lastNamed.tags.add(tag);
        } else if (!cell.isEmpty() && Tags.of(cell).isEmpty()) {
            findings.accept(Kind.UNREADABLE_TAG, column.name());
        }
    }

    private void readRemark(String cell, Table.Column column) {
        for (String word : Occupant.words(cell.replaceAll("[()（）]", " "))) {
            Tags.of(word).ifPresentOrElse(lastNamed.tags::add, () -> {
                if (Tags.isMentionedIn(word)) {
                    findings.accept(Kind.TAG_IN_SENTENCE, column.name());
                }
            });
        }
    }
}
