package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bandeng.directory.importer.DemoTown;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Tags;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The town of the founding documents: 36 branches, 391 micro-grids, 675 units with a steward each, 60,000 residents. */
@Tag(Tags.SLOW)
class TownIT {

    private static final int RESIDENTS = 60_000;

    @Test
    void everyUnitHasOneStewardAndIsFoundAmongSixtyThousandResidents() {
        try (TestProgram program = TestProgram.start(PreparedData.directory())) {
            DirectoryImportService files = program.bean(DirectoryImportService.class);
            files.importFiles(DemoTown.files()).block();
            program.rows("insert into resident (open_id, account, home_id) select 'oTown' || i, 'gh',"
                    + " (select array_agg(id order by id) from place where kind = 'unit')[1 + i %% 675] from generate_series(1, %d) i"
                            .formatted(RESIDENTS));
            program.rows(
                    "update staff s set resident_id = r.id from (select id, row_number() over (order by id) as n from resident) r,"
                            + " (select id, row_number() over (order by id) as n from staff where role = 'steward') t"
                            + " where t.n = r.n and s.id = t.id");
            program.bean(AreaRoleRepository.class).invalidateCache();
            PlaceDirectory directory =
                    program.bean(PlaceRepository.class).loadUncached().block();
            RoleAssignments roleAssignments =
                    program.bean(AreaRoleRepository.class).assignments().block();

            List<Place> units = town(directory, Place.Kind.UNIT);
            assertThat(town(directory, Place.Kind.COMPOUND)).hasSize(DemoTown.COMPOUNDS);
            assertThat(units).hasSize(DemoTown.UNITS);
            assertThat(directory.grids().stream().collect(Collectors.groupingBy(Grid::kind, Collectors.counting())))
                    .containsEntry(Grid.Kind.BRANCH, (long) DemoTown.COMPOUNDS)
                    .containsEntry(Grid.Kind.MICRO_GRID, (long) DemoTown.MICRO_GRIDS);
            LocalDateTime now = LocalDateTime.of(2026, 11, 24, 10, 0);
            Function<Place, List<StaffMember>> stewards = unit -> roleAssignments.onDutyFor(
                    List.of("红管家"),
                    RoleAssignments.Reach.OWN_AREA,
                    unit,
                    directory,
                    BusinessCalendar.alwaysOpen(),
                    now);
            assertThat(units)
                    .as("every address leads to exactly one steward, and no two to the same")
                    .allSatisfy(unit -> assertThat(stewards.apply(unit)).hasSize(1))
                    .extracting(unit -> stewards.apply(unit).get(0).id())
                    .doesNotHaveDuplicates();
            assertThat(files.importFiles(DemoTown.files()).block())
                    .as("taking it in again changes nothing")
                    .isEmpty();
            assertThat(program.value("select count(*) from resident")).isEqualTo((long) RESIDENTS);
        }
    }

    /** Without the made-up community of the sandbox. */
    private static List<Place> town(PlaceDirectory directory, Place.Kind kind) {
        return directory.ofKind(kind).stream()
                .filter(place -> !place.fullName().startsWith("幸福里"))
                .toList();
    }
}
