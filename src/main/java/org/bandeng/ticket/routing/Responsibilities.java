package org.bandeng.ticket.routing;

import java.time.LocalDateTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.RoleAssignments.Reach;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.routing.AssignmentPolicy.RoutingCriteria;
import org.jspecify.annotations.Nullable;

/** Reads from the rules and the directory which level, office, titles and limits apply to a request. Pure. */
record Responsibilities(
        Deadlines deadlines,
        PlaceDirectory directory,
        RoleAssignments roles,
        String communityOffice,
        LocalDateTime now) {

    Holders holders() {
        return new Holders(this);
    }

    /** The offices up to the community read the inbox. The street does only if somebody has its role, or if it runs the installation. */
    boolean hasPeople(Level level, RoutingCriteria criteria) {
        return level != Level.STREET
                || holders().hasTownAbove(criteria)
                || peopleAt(level, criteria).findAny().isPresent();
    }

    Stream<StaffId> peopleAt(Level level, RoutingCriteria criteria) {
        Reach reach = reach(level, criteria);
        return titles(level, criteria, reach).stream()
                .flatMap(List::stream)
                .flatMap(title -> roles.holdersAt(title, reach, place(criteria), directory))
                .filter(person -> holders().mayBeAsked(person, level, criteria));
    }

    /** Returns the level for which a person works, if their employer or else their titles tell one, and they are not asked at the present level anyway. */
    Optional<Level> otherLevelOf(StaffId person, Level present, RoutingCriteria criteria) {
        Optional<Level> own = roles.organisations().employerOf(person).isEmpty()
                        || roles.organisations().isRunByCompany()
                ? levelByTitles(person)
                : holders().levelByEmployer(person, place(criteria));
        return own.filter(level -> level != present && routing().levels().containsKey(level))
                .filter(level -> !(criteria.aboutCompany() && level == Level.COMPOUND))
                .filter(level -> peopleAt(present, criteria).noneMatch(person::equals));
    }

    Optional<Level> levelByTitles(StaffId person) {
        TradePolicy trades = TradePolicy.anywhere(routing(), roles);
        Set<Level> levels = roles.of(person).stream()
                .flatMap(role -> trades.levelOf(role.role()).stream())
                .collect(Collectors.toSet());
        return levels.stream().findFirst().filter(only -> levels.size() == 1);
    }

    Reach reach(Level level, RoutingCriteria criteria) {
        if (EnquiryRoutes.appliesTo(criteria) && place(criteria) == null) {
            return Reach.ANYWHERE;
        }
        return TradePolicy.isPackaged(level, role(level, criteria)) ? Reach.COMPOUND : Reach.OWN_AREA;
    }

    /**
     * Returns whether a request is about the property company, or is no kind of job and so may be a personal matter. It stays with the community,
     * unless it is no complaint and a rule of the office gives it to a lower level.
     */
    boolean staysWithCommunity(RoutingCriteria criteria) {
        boolean aboutCompany = criteria.category().equals("property-mgmt")
                || (criteria.category().equals(EnquiryRoutes.CATEGORY)
                        && criteria.summary().contains("物业"));

        return criteria.aboutCompany()
                || ((aboutCompany || mayBePersonal(criteria))
                        && levelsOf(criteria, Level.COMMUNITY).allMatch(Level.COMMUNITY::equals));
    }

    boolean mayBePersonal(RoutingCriteria criteria) {
        return Set.of("other", EnquiryRoutes.CATEGORY).contains(criteria.category())
                && roles.organisations().companyAt(place(criteria)).isPresent();
    }

    /** Returns the levels from that of the rule up to the given one. */
    Stream<Level> levelsOf(RoutingCriteria criteria, Level highest) {
        Level lowest = route(criteria)
                .map(Routing.Route::level)
                .filter(level -> level.compareTo(highest) < 0)
                .orElse(highest);
        return EnumSet.range(lowest, highest).stream()
                .filter(level -> level == lowest
                        || level == highest
                        || routing().levels().containsKey(level));
    }

    /** Returns the groups of titles and names that are asked at a level, in their order. */
    List<List<String>> titles(Level level, RoutingCriteria criteria, Reach reach) {
        Place place = place(criteria);
        TradePolicy trades = new TradePolicy(routing(), roles, title -> roles.isHeldAt(title, reach, place, directory));
        Optional<Routing.Route> rule = route(criteria).filter(route -> route.level() == level);
        if (holders().isCompanyBusiness(criteria)
                && (level == Level.COMPOUND || rule.isEmpty())
                && !criteria.urgent()) {
            return level == Level.COMPOUND
                    ? trades.forCompany(
                            criteria.kind(), rule.map(Routing.Route::role).orElse(""))
                    : trades.usual(RequestKind.COMPLAINT, level, "");
        }
        return titlesByRule(level, criteria, trades, rule, reach);
    }

    private List<List<String>> titlesByRule(
            Level level, RoutingCriteria criteria, TradePolicy trades, Optional<Routing.Route> rule, Reach reach) {
        Place place = place(criteria);
        String role = rule.map(Routing.Route::role).orElse("");
        // The compound's own role is that of the repairers, who answer no questions.
        boolean enquiry =
                level == Level.COMPOUND && rule.isPresent() && role.isEmpty() && EnquiryRoutes.appliesTo(criteria);
        RequestKind kind = criteria.urgent() && !criteria.today()
                ? criteria.kind().asEmergency(criteria.summary())
                : criteria.kind();
        List<List<String>> titles = rule.filter(route -> !route.makesException())
                .filter(route -> !enquiry || criteria.category().equals(EnquiryRoutes.CATEGORY))
                .flatMap(route -> trades.chosenFor(kind))
                .filter(chosen -> !areAllAway(chosen.get(0), reach, place))
                .orElseGet(() -> enquiry ? trades.forEnquiry() : trades.usual(kind, level, role));
        return criteria.urgent() && level == Level.COMPOUND ? trades.withResponders(titles) : titles;
    }

    /** A kind that lies with one person must not wait for the end of their leave. */
    private boolean areAllAway(List<String> chosen, Reach reach, @Nullable Place place) {
        return !chosen.isEmpty()
                && chosen.stream()
                        .flatMap(each -> roles.holdersAt(each, reach, place, directory))
                        .allMatch(holder -> roles.leaves().isAway(holder, now.toLocalDate()));
    }

    /** Returns the equals who are asked first under the request's rule, on duty or not. */
    Set<StaffId> firstAsked(RoutingCriteria criteria) {
        return route(criteria).stream()
                .flatMap(rule -> {
                    Reach reach = reach(rule.level(), criteria);
                    return titles(rule.level(), criteria, reach).stream()
                            .limit(1)
                            .flatMap(List::stream)
                            .flatMap(title -> roles.holdersAt(title, reach, place(criteria), directory));
                })
                .collect(Collectors.toSet());
    }

    private String role(Level level, RoutingCriteria criteria) {
        return route(criteria)
                .filter(route -> route.level() == level && !route.role().isEmpty())
                .map(Routing.Route::role)
                .orElseGet(() -> routing().settingsOf(level).role());
    }

    Routing.Limits limits(Level level, RoutingCriteria criteria) {
        return elapsedLimits(criteria)
                .or(() ->
                        route(criteria).filter(route -> route.level() == level).map(Routing.Route::limits))
                .orElseGet(() -> usualLimits(level, criteria));
    }

    Routing.Limits usualLimits(Level level, RoutingCriteria criteria) {
        return EnquiryRoutes.appliesTo(criteria)
                ? EnquiryRoutes.workingDay(deadlines.calendarOf(holders().at(level, criteria, null)))
                : routing().settingsOf(level).limits();
    }

    Optional<Routing.Limits> elapsedLimits(RoutingCriteria criteria) {
        return criteria.urgent()
                ? Optional.of(routing().urgent())
                : Optional.of(routing().today(criteria.category())).filter(limits -> criteria.today());
    }

    Optional<Routing.Route> route(RoutingCriteria criteria) {
        Place place = place(criteria);
        List<String> around = place == null || !routing().namesPlaces()
                ? List.of()
                : directory.selfAndAncestors(place).stream()
                        .flatMap(each -> directory.fullNamesOf(each).stream())
                        .toList();
        Optional<Routing.Route> written = routing()
                .route(
                        criteria.category(),
                        around,
                        criteria.urgent(),
                        deadlines.calendar().isOpen(now))
                .or(() -> routing().routeByTrade(criteria.kind()));
        return EnquiryRoutes.toCompound(written)
                .filter(any -> holders().isCompanyBusiness(criteria)
                        || (EnquiryRoutes.isQuestionForProperty(criteria) && hasPropertyOffice(criteria)))
                .or(() -> written);
    }

    /** A list of buildings often names no office, but then the staff sheet shows that there is one. */
    private boolean hasPropertyOffice(RoutingCriteria criteria) {
        return !holders()
                        .at(Level.COMPOUND, criteria, null)
                        .isWithOfficeOf(holders().at(Level.COMMUNITY, criteria, null))
                || !new TradePolicy(
                                routing(),
                                roles,
                                title -> roles.isHeldAt(title, Reach.OWN_AREA, place(criteria), directory))
                        .forEnquiry()
                        .isEmpty();
    }

    @Nullable Place place(RoutingCriteria criteria) {
        return criteria.place() == null
                ? EnquiryRoutes.assumedPlace(criteria, directory)
                        .or(() -> onlyCompound(criteria))
                        .orElse(null)
                : directory.place(criteria.place()).orElse(null);
    }

    /** An emergency cannot wait for its place, and with one compound there is no doubt whose people are asked. */
    private Optional<Place> onlyCompound(RoutingCriteria criteria) {
        List<Place> compounds =
                criteria.urgent() && !criteria.today() ? directory.ofKind(Place.Kind.COMPOUND) : List.of();
        return compounds.size() == 1 ? Optional.of(compounds.get(0)) : Optional.empty();
    }

    private Routing routing() {
        return deadlines.routing();
    }
}
