package org.bandeng.ticket.routing;

import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.dialog.HomeRepair;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.Resolution;
import org.jspecify.annotations.Nullable;

/**
 * The dispatch (派单) rules from {@code routing.yaml}: routes, time limits and escalation levels.
 *
 * @param levels the configured levels
 * @param urgent each level's limits for urgent tickets, in elapsed time rather than working time
 * @param today each level's limits for matters for today, also in elapsed time
 * @param remindPercent the percentage of a time limit after which a reminder is sent
 * @param routes the rules; the first match wins
 * @param after the feedback settings for resolved tickets
 * @param reasons standard explanations to residents of why something cannot be done
 * @param photo the categories that need a photo of the work to be resolved
 * @param longestWait the maximum length of a hold
 * @param answers what the office tells residents about its work; the first match wins
 * @param trades the titles and names that the office has chosen, by the id of a {@link RequestKind}
 * @param jobLimit the number of open tickets at which a person is asked after their colleagues
 */
public record Routing(
        Map<Level, LevelSettings> levels,
        Limits urgent,
        Limits today,
        int remindPercent,
        List<Route> routes,
        FeedbackSettings after,
        List<String> reasons,
        Set<String> photo,
        Duration longestWait,
        List<Answers> answers,
        Map<String, List<String>> trades,
        int jobLimit) {

    /** The rules used without a file: every ticket goes to the place's office and escalates to the community. */
    public static final Routing DEFAULT = new Routing(
            Map.of(
                    Level.COMPOUND, new LevelSettings("", "", new Limits(Duration.ofHours(2), Duration.ofHours(24))),
                    Level.COMMUNITY, new LevelSettings("", "", new Limits(Duration.ofHours(2), Duration.ofHours(24)))),
            new Limits(Duration.ofMinutes(15), Duration.ofHours(4)),
            new Limits(Duration.ofHours(2), Duration.ofHours(12)),
            75,
            List.of(new Route(Set.of(), Set.of(), null, null, Level.COMPOUND, "", null)),
            new FeedbackSettings(Duration.ofDays(1), Duration.ofDays(3), 50, Duration.ofDays(28)),
            List.of(),
            Set.of(),
            Duration.ofDays(10),
            List.of(),
            Map.of(),
            10);

    /** A driver who cannot leave or park is waiting beside the car. */
    private static final Duration CAR_IN_THE_WAY = Duration.ofHours(3);

    /** Its rules and people also serve repairs in a flat, which the files of most offices do not name. */
    private static final String FACILITIES = "facilities";

    public Routing {
        levels = new EnumMap<>(levels);
        routes = List.copyOf(routes);
        reasons = List.copyOf(reasons);
        photo = Set.copyOf(photo);
        answers = List.copyOf(answers);
        trades = Map.copyOf(trades);
    }

    /**
     * The office's answers to two questions that residents ask after a report. Either may be empty.
     *
     * @param categories the categories that they are true of; empty for any but repairs in a flat
     * @param cost whether the work costs money
     * @param beAtHome whether somebody must be at home
     */
    public record Answers(Set<String> categories, String cost, String beAtHome) {
        public Answers {
            categories = Set.copyOf(categories);
        }

        /** "It is free" and "nobody need stay in" are mostly written with the common parts in mind. */
        private boolean areTrueOf(String category) {
            return categories.contains(category) || (categories.isEmpty() && !HomeRepair.is(category));
        }
    }

    /** Returns the limits of a matter for today. One about parking has less time to be resolved. */
    public Limits today(String category) {
        boolean shorter = CAR_IN_THE_WAY.compareTo(today.resolve) < 0 && CAR_IN_THE_WAY.compareTo(today.accept) >= 0;
        return category.equals("parking") && shorter ? new Limits(today.accept, CAR_IN_THE_WAY) : today;
    }

    /** Returns the area roles whose holders get tickets, from the lowest level up. */
    public Set<String> roles() {
        return Stream.concat(
                        levels.values().stream().map(LevelSettings::role),
                        routes.stream().map(Route::role))
                .filter(role -> !role.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns the office's answer to one question for a category, or an empty string if it has given none. */
    public String answer(String category, Function<Answers, String> question) {
        return answers.stream()
                .filter(each -> each.areTrueOf(category))
                .map(question)
                .filter(answer -> !answer.isEmpty())
                .findFirst()
                .orElse("");
    }

    /**
     * Time limits, counted from when a ticket reaches a level.
     *
     * @param accept the time to accept it
     * @param resolve the time to resolve it; not shorter than {@code accept}
     */
    public record Limits(Duration accept, Duration resolve) {}

    /**
     * The settings of one level.
     *
     * @param role the directory role of its assignees, such as 红管家; empty to assign no person
     * @param office the responsible office; empty to take it from the directory or the settings
     */
    public record LevelSettings(String role, String office, Limits limits) {}

    /**
     * A routing rule.
     *
     * @param categories the matching categories; empty for any
     * @param places the full names of the matching places; empty for any
     * @param urgent whether the ticket must be urgent or non-urgent; null for both
     * @param open whether the office must be open or closed; null for both
     * @param role overrides the level's role unless empty
     * @param limits overrides the level's limits unless null
     */
    public record Route(
            Set<String> categories,
            Set<String> places,
            @Nullable Boolean urgent,
            @Nullable Boolean open,
            Level level,
            String role,
            @Nullable Limits limits) {
        public Route {
            categories = Set.copyOf(categories);
            places = Set.copyOf(places);
        }

        /** Whether the rule names a role for certain places, hours or emergencies only. */
        boolean makesException() {
            return !role.isEmpty() && (!places.isEmpty() || open != null || Boolean.TRUE.equals(urgent));
        }

        boolean matches(String category, List<String> around, boolean isUrgent, boolean isOpen) {
            return (categories.isEmpty() || categories.contains(category))
                    && (places.isEmpty() || around.stream().anyMatch(places::contains))
                    && (urgent == null || urgent == isUrgent)
                    && (open == null || open == isOpen);
        }
    }

    /**
     * The feedback settings. Durations are in elapsed time, not working time.
     *
     * @param remind the delay before reporters are asked again
     * @param unconfirmed the delay before the ticket is closed as {@link Resolution#UNCONFIRMED}
     * @param share the percentage that must confirm the fix: of those asked, or at the deadline of those who answered
     * @param check the delay before asking whether the problem is still fixed; zero for never
     */
    public record FeedbackSettings(Duration remind, Duration unconfirmed, int share, Duration check) {}

    /**
     * Finds the first matching rule. A repair in a flat counts as one of the facilities, unless a matching rule names it.
     *
     * @param around the full names of the place and its enclosing places
     * @return empty if no rule matches, so a dispatcher must decide
     */
    Optional<Route> route(String category, List<String> around, boolean isUrgent, boolean isOpen) {
        boolean follows = HomeRepair.is(category)
                && routes.stream()
                        .noneMatch(route -> route.categories.contains(category)
                                && route.matches(category, around, isUrgent, isOpen));
        return routes.stream()
                .filter(route -> route.matches(follows ? FACILITIES : category, around, isUrgent, isOpen))
                .findFirst();
    }

    /** Returns the titles and names that the office has chosen for a kind of request; empty if it has left the choice to us. */
    Optional<List<String>> chosenFor(String kind) {
        return Optional.ofNullable(trades.get(kind)).or(() -> inheritedBy(kind));
    }

    /** Returns the choice that holds while a kind has no row. Repairs in a flat have that of the facilities, if one rule takes both. */
    Optional<List<String>> inheritedBy(String kind) {
        boolean follows = HomeRepair.is(kind)
                && route(kind, List.of(), false, true).equals(route(FACILITIES, List.of(), false, true));
        return follows ? Optional.ofNullable(trades.get(FACILITIES)) : Optional.empty();
    }

    boolean namesPlaces() {
        return routes.stream().anyMatch(route -> !route.places().isEmpty());
    }

    Routing withTrades(Map<String, List<String>> rows) {
        return new Routing(
                levels,
                urgent,
                today,
                remindPercent,
                routes,
                after,
                reasons,
                photo,
                longestWait,
                answers,
                rows,
                jobLimit);
    }

    /** A script that no rule names needs none once somebody is chosen for it. */
    Optional<Route> routeByTrade(RequestKind kind) {
        Level level = levels.containsKey(Level.COMPOUND) ? Level.COMPOUND : Level.COMMUNITY;
        return chosenFor(kind.id())
                .filter(chosen -> !chosen.isEmpty())
                .map(chosen -> new Route(Set.of(), Set.of(), null, null, level, "", null));
    }

    /** Returns the next higher configured level, or empty if there is none. */
    public Optional<Level> above(Level level) {
        return Stream.of(Level.values())
                .filter(higher -> higher.compareTo(level) > 0 && levels.containsKey(higher))
                .findFirst();
    }

    /** Returns the level to which a late ticket climbs by itself. A street without a role has nobody to hear of it. */
    public Optional<Level> nextWhenLate(Level level) {
        return above(level)
                .filter(higher ->
                        higher != Level.STREET || !settingsOf(higher).role().isEmpty());
    }

    LevelSettings settingsOf(Level level) {
        return Objects.requireNonNull(
                levels.getOrDefault(level, levels.getOrDefault(Level.COMMUNITY, DEFAULT.levels.get(Level.COMMUNITY))));
    }
}
