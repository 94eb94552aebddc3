package org.bandeng.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.FirstAccount;
import org.bandeng.account.StaffUser;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.CommunityProperties;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.household.FlatRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.routing.Routing;
import org.bandeng.ticket.routing.TradeRow;
import org.bandeng.wechat.PlaceQrCodes;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Finds out how far the office has described itself: its name and hours, its places and its people. */
@Component
@RequiredArgsConstructor
public class OfficeSteps {

    private static final String OFFICE = "/inbox/setup/office";
    private static final String STAFF = "/inbox/staff";

    private final FirstAccount firstAccount;
    private final OfficeSettings office;
    private final PublishedDialogs dialogs;
    private final PlaceRepository places;
    private final AreaRoleRepository areaRoles;
    private final StaffRepository staff;
    private final FlatRepository flats;

    public List<Step> office() {
        Step name = Step.of(
                "name",
                !CommunityProperties.UNNAMED.equals(office.name()),
                office.name() + " " + office.phone(),
                OFFICE);
        DialogRelease release = dialogs.release();
        String speaker = office.facts().chosenSpeaker();
        return List.of(
                Step.of("password", firstAccount.password().isEmpty(), "", "/inbox/account"),
                speaker.isEmpty()
                        ? Step.of("speaker", false, "", OFFICE)
                        : Step.of("speaker", true, "", OFFICE).settledBy(speaker),
                name.done() && office.phone().isEmpty() ? name.blockedBy("no-phone") : name,
                Step.of(
                        "hours",
                        release.hasOwnHours(office),
                        release.calendar().formatWeeklyHours(),
                        OFFICE + "#hours"),
                facts());
    }

    /** Not every fact applies everywhere, so the step is done with any beside the telephone number of the step before. */
    private Step facts() {
        long entered = office.facts().countEntered();
        Step step = Step.of("facts", entered > (office.phone().isEmpty() ? 0 : 1), entered, "/inbox/setup/facts");
        return !step.done() && office.facts().hasExamples() ? step.blockedBy("examples") : step;
    }

    /** The demo's places and people do not count. */
    public Mono<List<Step>> directory(SandboxData.Demo demo) {
        return Mono.zip(
                        places.directory(),
                        areaRoles.assignments(),
                        staff.findActive().collectList(),
                        flats.countByDoor())
                .map(found -> {
                    List<Place> doors = PlaceQrCodes.placesIn(found.getT1()).stream()
                            .filter(place -> !demo.places().contains(place.id().value()))
                            .toList();
                    List<StaffMember> holders = found.getT3().stream()
                            .filter(member -> !demo.staff().contains(member.id().value())
                                    && !found.getT2().of(member.id()).isEmpty())
                            .toList();
                    List<Step> steps = new ArrayList<>(List.of(
                            places(doors, demo),
                            stewards(doors, found.getT1(), found.getT2()),
                            trades(holders, found.getT2()),
                            links(holders, found.getT2()),
                            register(doors, found.getT4())));
                    if (demo.isPresent() && !doors.isEmpty()) {
                        steps.add(1, Step.of("demo", false, demo.compound(), "/inbox/setup/sandbox"));
                    }
                    return steps;
                });
    }

    private static Step places(List<Place> doors, SandboxData.Demo demo) {
        long units =
                doors.stream().filter(place -> place.kind() == Place.Kind.UNIT).count();
        Step step = Step.of("directory", !doors.isEmpty(), units > 0 ? units : doors.size(), "/inbox/directory");
        if (doors.isEmpty()) {
            return demo.isPresent() ? step.blockedBy("demo") : step;
        }
        return units > 0 ? step : step.settledBy("buildings");
    }

    private Step stewards(List<Place> doors, PlaceDirectory directory, RoleAssignments roles) {
        Routing.LevelSettings level =
                dialogs.release().config(Routing.class).levels().get(Level.BUILDING);
        String role = level == null ? "" : level.role();
        Set<Place> own = Set.copyOf(doors);
        Place.Kind kind = doors.stream().anyMatch(place -> place.kind() == Place.Kind.UNIT)
                ? Place.Kind.UNIT
                : Place.Kind.BUILDING;
        long without = role.isEmpty()
                ? 0
                : roles.uncoveredPlaces(role, kind, directory).stream()
                        .filter(own::contains)
                        .count();
        Step step = Step.of("stewards", without == 0, without, "/inbox/directory");
        return doors.isEmpty() ? step.blockedBy("no-places") : step;
    }

    /** Names the scripts that are left to the dispatchers, so a new one shows up here. */
    private Step trades(List<StaffMember> holders, RoleAssignments roles) {
        DialogRelease release = dialogs.release();
        String open = TradeRow.all(release, release.config(Routing.class), roles).stream()
                .filter(row -> row.people().isEmpty())
                .map(TradeRow::script)
                .distinct()
                .collect(Collectors.joining("、"));
        Step step = Step.of("trades", true, open, "/inbox/routing#table-trades");
        if (holders.isEmpty()) {
            return step.blockedBy("nobody");
        }
        return open.isEmpty() ? step : step.settledBy("dispatchers");
    }

    private static Step register(List<Place> doors, Map<PlaceId, Long> flatsByDoor) {
        long count = doors.stream()
                .mapToLong(door -> flatsByDoor.getOrDefault(door.id(), 0L))
                .sum();
        return Step.of("register", count > 0, count, "/inbox/households");
    }

    /** Who holds a role but has not linked their WeChat, or has unfollowed, cannot be offered tickets there. */
    private static Step links(List<StaffMember> holders, RoleAssignments roles) {
        long without = holders.stream()
                .filter(member -> roles.of(member.id()).get(0).holder().recipient() == null)
                .count();
        Step step = Step.of("bound", without == 0, without, STAFF);
        return holders.isEmpty() ? step.blockedBy("nobody") : step;
    }

    public Mono<List<Step>> safety(StaffUser user) {
        return staff.withAccounts()
                .count()
                .map(accounts -> List.of(
                        Step.of("staff", accounts > 1, accounts, STAFF),
                        Step.of("second-factor", user.hasSecondFactor(), "", "/inbox/account/second-factor"),
                        Step.of("dialogs", dialogs.refused() == null, "", "/inbox/dialogs")));
    }
}
