package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnersTest {

    private static final Organisation COMPANY = organisation(2, "长庆物业", Organisation.Kind.COMPANY, "周一至周日 8:00-20:00");
    private static final Organisation COMMUNITY = organisation(3, "石油社区", Organisation.Kind.COMMUNITY, "");
    private static final List<Place> ESTATES = List.of(
            estate(1, "北苑", "长庆物业"), estate(2, "南苑", "长庆物业"), estate(3, "家属院", "石油社区"), estate(4, "老街", "便民中心"));
    private static final Organisations ORGANISATIONS = new Organisations(
            List.of(COMPANY, COMMUNITY),
            Map.of(new PlaceId(1), COMMUNITY.id(), new PlaceId(3), COMMUNITY.id()),
            Map.of(),
            () -> new Organisations.Own(new OrganisationId(1), "便民中心", false));
    private static final Owners OWNERS = new Owners(
            new PlaceDirectory(ESTATES.stream()
                    .flatMap(estate -> Stream.of(estate, buildingIn(estate)))
                    .toList()),
            ORGANISATIONS,
            Map.of());

    @ParameterizedTest
    @CsvSource({"1, 北苑 长庆物业 石油社区", "11, 北苑 长庆物业 石油社区", "2, 南苑 长庆物业", "3, 家属院 石油社区", "4, 老街", "99, ''"})
    void theNearestOwnerComesFirst(long place, String expected) {
        List<Owner> owners = OWNERS.at(OWNERS.placeWithId(new PlaceId(place)));

        assertThat(names(owners)).isEqualTo(expected);
        assertThat(owners).endsWith(Owner.EVERYBODY);
    }

    @ParameterizedTest
    @CsvSource({
        "1, false, 北苑",
        "11, false, ''",
        "1 3, false, 石油社区 北苑 家属院",
        "1 2, true, 长庆物业 北苑 南苑",
        "1 2 3, true, 长庆物业 北苑 南苑",
    })
    void anAccountWritesForWhatItsAreaCovers(String area, boolean ofCompany, String expected) {
        Scope scope = Scope.of(Stream.of(area.split(" ", -1))
                .map(id -> new PlaceId(Long.parseLong(id)))
                .collect(Collectors.toSet()));
        Scope.Firm firm = new Scope.Firm(COMPANY.id(), Set.of(new PlaceId(1), new PlaceId(2)), Set.of());

        assertThat(names(OWNERS.within(ofCompany ? scope.employedBy(firm) : scope)))
                .isEqualTo(expected);
    }

    @Test
    void anOrganisationsWeekHasTheOfficesHolidays() {
        LocalDate sunday = LocalDate.parse("2026-11-22");
        BusinessCalendar office = new BusinessCalendar(Map.of(), Set.of(sunday.plusDays(1)), Set.of());

        assertThat(ORGANISATIONS.calendarOf(COMPANY.id(), office).hoursOn(sunday))
                .hasSize(1);
        assertThat(ORGANISATIONS.calendarOf(COMPANY.id(), office).hoursOn(sunday.plusDays(1)))
                .isEmpty();
        assertThat(ORGANISATIONS.calendarOf(COMMUNITY.id(), office)).isEqualTo(office);
    }

    @ParameterizedTest
    @CsvSource({"周一至周五 8:30-17:30, true", "周一 9:00-16:00, true", "周一 9:00-10:00, false", "'', false", "看情况, false"})
    void deadlinesNeedSevenHoursAWeek(String hours, boolean usable) {
        assertThat(Organisation.weekOf(hours).isPresent()).isEqualTo(usable);
    }

    private static String names(List<Owner> owners) {
        return owners.stream()
                .map(OWNERS::nameOf)
                .collect(Collectors.joining(" "))
                .strip();
    }

    private static Organisation organisation(long id, String name, Organisation.Kind kind, String hours) {
        return new Organisation(new OrganisationId(id), name, kind, "", hours, true);
    }

    private static Place estate(long id, String name, String office) {
        return new Place(new PlaceId(id), null, Place.Kind.COMPOUND, name, name, List.of(), null, null, office);
    }

    private static Place buildingIn(Place estate) {
        return new Place(
                new PlaceId(estate.id().value() + 10),
                estate.id(),
                Place.Kind.BUILDING,
                "1号楼",
                estate.name() + "1号楼",
                List.of(),
                null,
                null,
                estate.office());
    }
}
