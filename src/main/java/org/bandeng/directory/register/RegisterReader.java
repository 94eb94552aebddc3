package org.bandeng.directory.register;

import static org.bandeng.directory.register.RowMistakeException.require;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.community.household.FlatAddress;
import org.bandeng.community.household.Occupant;
import org.bandeng.directory.CompoundParts;
import org.bandeng.directory.Titles;
import org.bandeng.directory.WrittenAddress;
import org.bandeng.directory.editor.PlacePath;
import org.bandeng.directory.register.Findings.Kind;
import org.bandeng.directory.register.OccupantReader.People;
import org.bandeng.directory.register.RegisterColumns.Meaning;
import org.bandeng.spreadsheet.MemoryBudget;
import org.bandeng.spreadsheet.Sheet;
import org.bandeng.spreadsheet.Table;
import org.jspecify.annotations.Nullable;

/** Reads one file with a row for each flat or each person. Pure. */
final class RegisterReader {

    private static final Pattern SPOKEN_ROOM = Pattern.compile(FlatAddress.SPOKEN_ROOM);

    private static final Pattern UNIT = Pattern.compile("第?[0-9一二三四五六七八九十东西南北中]{1,3}单元");

    /** What a flat, a person, and each of their numbers and tags take, until they have been written. */
    private static final int FLAT_BYTES = 400;

    private static final int PERSON_BYTES = 300;
    private static final int DETAIL_BYTES = 60;
    private static final int FINDING_BYTES = 60;

    private final MemoryBudget budget;
    private final DoorResolver doors;
    private final String givenCompound;
    private final Findings findings;
    private final ColumnChoices choices;
    private final FlatKeys keys;
    private final Map<Register.Address, List<Occupant>> households = new LinkedHashMap<>();
    private final Map<Register.Address, Set<String>> gone = new LinkedHashMap<>();
    private final LocalDate today;
    private long sections;
    private Register.@Nullable Address previous;

    /** @param givenCompound for the rows that name none; may be empty */
    RegisterReader(
            DoorResolver doors,
            String givenCompound,
            ColumnChoices choices,
            Findings findings,
            MemoryBudget budget,
            LocalDate today) {
        this.today = today;
        this.budget = budget;
        this.doors = doors;
        this.choices = choices;
        this.keys = new FlatKeys(budget);
        this.givenCompound = givenCompound;
        this.findings = findings;
    }

    /** The rows under one heading, and what the heading, the title or the sheet's name say of their address. */
    private record Section(Optional<String> compound, WrittenAddress address, boolean namesCompound) {}

    Register read(List<Sheet> sheets) {
        List<Table> all = sheets.stream().flatMap(this::tablesOf).toList();
        List<Table> ofFlats =
                all.stream().filter(table -> !lacksAddresses(table)).toList();
        all.stream().filter(this::lacksAddresses).forEach(table -> keys.link(table, ofFlats));
        List<Table> tables = all.stream()
                .filter(table -> keys.keyOf(table).isEmpty() && isUsable(table))
                .toList();
        // Tables side by side are one section.
        sections = tables.stream()
                .flatMap(table -> Stream.concat(Stream.of(table.headerRow()), headings(table).keySet().stream())
                        .map(row -> List.of(table.sheet().name(), row)))
                .distinct()
                .count();
        tables.forEach(this::read);
        all.forEach(table -> keys.keyOf(table).ifPresent(key -> readPeople(table, key)));
        if (households.isEmpty() && findings.mistakes().isEmpty()) {
            findings.add(Kind.NO_ROWS, "", 0, "");
        }
        households.replaceAll((address, occupants) -> Occupant.joinByName(occupants));
        return new Register(households, gone);
    }

    private Stream<Table> tablesOf(Sheet sheet) {
        boolean past =
                sheet.isSample() || OccupantReader.GONE.matcher(sheet.name()).lookingAt();
        if ((sheet.hidden() || past) && !sheet.rows().isEmpty()) {
            findings.add(sheet.hidden() ? Kind.HIDDEN_SHEET : Kind.SAMPLE_SHEET, sheet.name(), 0, "");
            return Stream.empty();
        }
        return Table.findAll(sheet, RegisterColumns::isHeader).stream().map(RegisterReader::withHeadings);
    }

    private boolean lacksAddresses(Table table) {
        RegisterColumns columns = new RegisterColumns(table, choices);
        boolean titled = !sectionOf(table).address.building().isEmpty()
                || !headings(table).isEmpty();
        return Stream.of(Meaning.NAME, Meaning.PHONE, Meaning.PLATE, Meaning.BAY)
                        .anyMatch(columns::has)
                && !(titled && columns.has(Meaning.ROOM))
                && FlatKeys.lacksAddresses(table, columns);
    }

    private boolean isUsable(Table table) {
        String sheet = table.sheet().name();
        RegisterColumns columns = new RegisterColumns(table, choices);
        if (columns.has(Meaning.ROOM) || columns.has(Meaning.ADDRESS)) {
            columns.twice().forEach(column -> findings.add(Kind.COLUMN_TWICE, sheet, table.headerRow(), column.name()));
            return true;
        }
        if (columns.has(Meaning.NAME) && !table.rows().isEmpty()) {
            table.rows().forEach(row -> findings.add(Kind.PEOPLE_WITHOUT_ADDRESS, sheet, row.number(), ""));
        } else {
            findings.add(Kind.OTHER_SHEET, sheet, table.headerRow(), "");
        }
        return false;
    }

    /** A building or unit that stands alone in its row is a heading, also if its cells are not merged. */
    private static Table withHeadings(Table table) {
        List<Sheet.Row> rows = new ArrayList<>();
        List<Table.Skipped> skipped = new ArrayList<>(table.skipped());
        for (Sheet.Row row : table.rows()) {
            List<String> texts = row.texts();
            if (texts.size() == 1 && (isDoor(texts.get(0)) || OtherPremises.isHeading(texts.get(0)))) {
                skipped.add(new Table.Skipped(row, Table.Reason.HEADING));
            } else {
                rows.add(row);
            }
        }
        return new Table(table.sheet(), table.headerRow(), table.columns(), rows, skipped);
    }

    private static boolean isDoor(String text) {
        return UNIT.matcher(text).matches()
                || WrittenAddress.parse(text)
                        .filter(address -> address.room().isEmpty())
                        .isPresent();
    }

    private static NavigableMap<Integer, String> headings(Table table) {
        NavigableMap<Integer, String> headings = new TreeMap<>();
        table.skipped().stream()
                .filter(skipped -> skipped.reason() == Table.Reason.HEADING)
                .forEach(skipped -> headings.put(
                        skipped.row().number(), skipped.row().texts().get(0)));
        return headings;
    }

    private void read(Table table) {
        RegisterColumns columns = new RegisterColumns(table, choices);
        reportLeftOut(table, columns);
        AddressReader addresses = new AddressReader(columns);
        OtherPremises premises = new OtherPremises(table, columns, titlesOf(table));
        NavigableMap<Integer, String> headings = headings(table);
        Section section = sectionOf(table);
        CompoundParts parts = new CompoundParts(table);
        int width = widthOf(table);
        Sheet.Row above = null;
        for (Sheet.Row written : table.rows()) {
            Sheet.Row row = above == null ? written : written.withDittosFrom(above);
            above = row;
            while (!headings.isEmpty() && headings.firstKey() < row.number()) {
                String heading = headings.pollFirstEntry().getValue();
                section = OtherPremises.isHeading(heading) ? section : under(heading, section, table.sheet());
                addresses.startSection();
                premises.startSection(heading);
            }
            BiConsumer<Kind, String> report = reporter(table, row);
            Optional<String> noFlat = premises.read(row);
            if (noFlat.isPresent()) {
                addresses.skip(row);
                report.accept(Kind.NO_FLAT, noFlat.get());
                continue;
            }
            try {
                People occupants = occupantsOf(row, columns, width, report);
                if (addresses.hasAddress(row) || !occupants.isEmpty()) {
                    Register.Address flat =
                            add(addresses.read(row, section.address, report), section, occupants, report);
                    keys.remember(table, row, flat);
                    premises.doubtAbout(row).ifPresent(words -> report.accept(Kind.MAYBE_NO_FLAT, words));
                    parts.add(
                                    row.number(),
                                    flat.door().names().get(0)
                                            + flat.door().names().get(1))
                            .ifPresent(clash -> report.accept(Kind.PARTS, clash.first() + " / " + clash.second()));
                } else {
                    report.accept(Kind.OTHER_ROW, "");
                }
            } catch (RowMistakeException e) {
                e.reportTo(report);
            }
        }
    }

    /** Adds the people of a table without addresses to the flats that have their key. */
    private void readPeople(Table table, Table.Column key) {
        RegisterColumns columns = new RegisterColumns(table, choices);
        reportLeftOut(table, columns);
        int width = widthOf(table);
        for (Sheet.Row row : table.rows()) {
            BiConsumer<Kind, String> report = reporter(table, row);
            try {
                People occupants = occupantsOf(row, columns, width, report);
                Set<Register.Address> flats = keys.flatsOf(key, row, columns.cell(row, Meaning.NAME));
                flats.forEach(flat -> add(flat, occupants));
                report.accept(flats.isEmpty() ? Kind.UNKNOWN_KEY : Kind.JOINED_BY_KEY, key.name());
            } catch (RowMistakeException e) {
                e.reportTo(report);
            }
        }
    }

    private static int widthOf(Table table) {
        return table.sheet().delimited() ? table.width() : Integer.MAX_VALUE;
    }

    private People occupantsOf(Sheet.Row row, RegisterColumns columns, int width, BiConsumer<Kind, String> report) {
        require(row.cells().stream().skip(width).allMatch(String::isEmpty), Kind.STRAY_SEPARATOR, "");
        if (row.hidden()) {
            report.accept(Kind.HIDDEN_ROW, "");
        }
        return OccupantReader.read(row, columns, today, report);
    }

    private BiConsumer<Kind, String> reporter(Table table, Sheet.Row row) {
        return (kind, words) -> {
            budget.take(FINDING_BYTES);
            findings.add(kind, table.sheet().name(), row.number(), words);
        };
    }

    private void reportLeftOut(Table table, RegisterColumns columns) {
        String sheet = table.sheet().name();
        table.skipped()
                .forEach(skipped ->
                        findings.add(Kind.OTHER_ROW, sheet, skipped.row().number(), ""));
        for (Table.Column column : table.columns()) {
            Meaning meaning = columns.all().get(column);
            if ((meaning == null || meaning == Meaning.REMARK)
                    && table.hasValues(column)
                    && !keys.isKey(column)
                    && !columns.residence().isRead(column)) {
                findings.add(
                        meaning == null ? Kind.OTHER_COLUMN : Kind.REMARK_COLUMN,
                        sheet,
                        0,
                        column.group() + column.name());
            }
        }
    }

    private static List<String> titlesOf(Table table) {
        return Stream.concat(
                        Stream.of(table.sheet().name()),
                        table.skipped().stream()
                                .filter(skipped -> skipped.reason() == Table.Reason.TITLE)
                                .flatMap(skipped -> skipped.row().texts().stream()))
                .toList();
    }

    private Section sectionOf(Table table) {
        List<String> titles = titlesOf(table);
        // A title such as 幸福里社区住户台账 names the community, whose compounds may be many.
        Optional<String> compound = titles.stream()
                .flatMap(title -> doors.compoundIn(title.replaceAll("\\S*社区", "")).stream())
                .findFirst();
        WrittenAddress address = titles.stream()
                .flatMap(title -> addressIn(title).stream())
                .min(Comparator.comparing(found -> found.unit().isEmpty()))
                .orElse(AddressReader.NOWHERE);
        return new Section(
                compound,
                address,
                titles.stream().anyMatch(title -> Titles.compoundIn(title).isPresent()));
    }

    /** A heading that is neither a door nor a known compound may be an unknown compound. */
    private Section under(String heading, Section before, Sheet sheet) {
        if (UNIT.matcher(heading).matches()) {
            return new Section(
                    before.compound,
                    new WrittenAddress(before.address.compound(), before.address.building(), heading, ""),
                    before.namesCompound);
        }
        Optional<WrittenAddress> address = addressIn(heading);
        if (address.filter(found -> found.compound().isEmpty()).isPresent()) {
            return new Section(
                    before.compound,
                    new WrittenAddress(
                            before.address.compound(),
                            address.get().building(),
                            address.get().unit(),
                            ""),
                    before.namesCompound);
        }
        return new Section(
                doors.compoundIn(heading),
                address.or(() -> addressIn(sheet.name())).orElse(AddressReader.NOWHERE),
                Titles.compoundIn(heading).isPresent());
    }

    /** In a title, what stands before the building may be any words. */
    private Optional<WrittenAddress> addressIn(String title) {
        return Titles.addressIn(title)
                .filter(found -> found.compound().isEmpty()
                        || Titles.isCompound(found.compound())
                        || doors.compoundIn(found.compound()).isPresent())
                .or(() -> WrittenAddress.parse(title));
    }

    private Register.Address add(
            WrittenAddress written, Section section, People occupants, BiConsumer<Kind, String> report) {
        String compound = written.compound().isEmpty() ? compoundOf(section) : written.compound();
        if (written.compound().isEmpty()) {
            report.accept(Kind.ASSUMED_COMPOUND, compound);
        }
        PlacePath door = doors.resolve(compound, written.building(), written.unit());
        if (!SPOKEN_ROOM.matcher(written.room()).matches()) {
            report.accept(Kind.UNUSUAL_ROOM, "");
        }
        Register.Address address = new Register.Address(door, written.room());
        // The people of a flat stand together. A later row may be about another flat, which an unread column tells
        // apart.
        if (households.containsKey(address) && !address.equals(previous)) {
            report.accept(Kind.FLAT_AGAIN, "");
        }
        previous = address;
        add(address, occupants);
        return address;
    }

    private void add(Register.Address address, People occupants) {
        budget.take(households.containsKey(address) ? 0 : FLAT_BYTES);
        occupants
                .present()
                .forEach(each -> budget.take(PERSON_BYTES
                        + (long) DETAIL_BYTES
                                * (each.phones().size()
                                        + each.tags().size()
                                        + each.vehicles().plates().size()
                                        + each.vehicles().bays().size())));
        households.computeIfAbsent(address, key -> new ArrayList<>()).addAll(occupants.present());
        for (String name : occupants.gone()) {
            budget.take(PERSON_BYTES);
            gone.computeIfAbsent(address, key -> new HashSet<>()).add(name);
        }
    }

    /** Several sheets or headings may be several compounds, so the directory's only one is not assumed for them. */
    private String compoundOf(Section section) {
        return Stream.of(section.address.compound(), section.compound.orElse(""), givenCompound)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .or(() -> !section.namesCompound
                                && (sections == 1
                                        || !section.address.building().isEmpty()
                                        || !section.address.unit().isEmpty())
                        ? doors.onlyCompound()
                        : Optional.empty())
                .orElseThrow(() -> new RowMistakeException(Kind.NO_COMPOUND, ""));
    }
}
