package org.bandeng.ticket.routing;

import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.AreaRole;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.RoleAssignments.Reach;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffedHours;
import org.bandeng.ticket.AddedAnswers;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketStatus;
import org.jspecify.annotations.Nullable;

/**
 * Decides who is responsible for a ticket, from a snapshot of the rules, places and staff. Has no side effects.
 *
 * @param communityOffice the fallback when no place's office is responsible
 */
public record AssignmentPolicy(
        Deadlines deadlines, PlaceDirectory directory, RoleAssignments roles, String communityOffice, Instant now) {

    /** The ticket attributes that routing depends on. A matter for today is also urgent while somebody on duty is sought. */
    public record RoutingCriteria(
            String category,
            @Nullable PlaceId place,
            boolean urgent,
            boolean today,
            String summary,
            @Nullable ResidentId reporter,
            boolean aboutCompany) {

        public RoutingCriteria {
            summary = AddedAnswers.removeFrom(summary);
        }

        /** Creates the criteria of a request that is no complaint about the company. */
        public RoutingCriteria(
                String category,
                @Nullable PlaceId place,
                boolean urgent,
                boolean today,
                String summary,
                @Nullable ResidentId reporter) {
            this(category, place, urgent, today, summary, reporter, false);
        }

        /** Creates criteria that hold for any reporter. */
        public RoutingCriteria(
                String category, @Nullable PlaceId place, boolean urgent, boolean today, String summary) {
            this(category, place, urgent, today, summary, null);
        }

        /** Creates the criteria of an emergency or an ordinary ticket. */
        public RoutingCriteria(String category, @Nullable PlaceId place, boolean urgent) {
            this(category, place, urgent, false, "");
        }

        public static RoutingCriteria of(Ticket ticket) {
            return new RoutingCriteria(
                    ticket.category(),
                    ticket.place(),
                    ticket.urgent(),
                    ticket.isForToday(),
                    ticket.summary(),
                    ticket.resident(),
                    ticket.aboutCompany());
        }

        boolean isReportedBy(StaffMember member) {
            return reporter != null && (reporter.equals(member.weChat()) || reporter.equals(member.weCom()));
        }

        RequestKind kind() {
            RequestKind kind = RequestKind.of(category, summary);
            return aboutCompany && kind.isWrongBill() ? RequestKind.COMPLAINT : kind;
        }

        boolean countsAsEmergency() {
            return urgent && !today;
        }

        RoutingCriteria asPressing() {
            return new RoutingCriteria(category, place, true, true, summary, reporter, aboutCompany);
        }

        boolean countsElapsedTime() {
            return urgent || today;
        }
    }

    /** A new assignment and its reason. */
    public record RoutingDecision(Assignment assignment, ChangeReason cause) {}

    /** Returns the same policy at another time. */
    public AssignmentPolicy at(Instant time) {
        return new AssignmentPolicy(deadlines, directory, roles, communityOffice, time);
    }

    AssignmentPolicy withRouting(Routing other) {
        return new AssignmentPolicy(
                new Deadlines(other, deadlines.calendar(), deadlines.zone()).among(deadlines.organisations()),
                directory,
                roles,
                communityOffice,
                now);
    }

    /** Returns the assignment to the community's dispatchers, which applies until the ticket is dispatched. */
    public Assignment atDispatchers(RoutingCriteria criteria) {
        Routing.Limits limits = rules().elapsedLimits(criteria).orElse(rules().usualLimits(Level.COMMUNITY, criteria));
        Assignment assignment = holders().at(Level.COMMUNITY, criteria, null);
        return deadlinesFor(criteria).assigned(assignment, limits, criteria.countsElapsedTime(), now);
    }

    /** Returns an assignment without deadlines, at the community of a place. */
    public Assignment atCommunity(@Nullable PlaceId place, StaffId assignee) {
        return holders().at(Level.COMMUNITY, new RoutingCriteria("other", place, false), assignee);
    }

    /** Returns whether a category holds complaints that are kept from the company. None is if the company runs the installation. */
    public boolean mayBeComplaint(String category) {
        return category.equals(RequestKind.COMPANY_CATEGORY)
                && !roles.organisations().isRunByCompany();
    }

    /** Returns whether a request is such a complaint, and more than a wrong bill. */
    public boolean isComplaint(String category, String summary) {
        return mayBeComplaint(category) && !RequestKind.isOnlyBill(summary);
    }

    /** Returns the assignment at the office of the request's place, whatever the rules say. */
    public Optional<RoutingDecision> atCompound(RoutingCriteria criteria) {
        return atLevel(Level.COMPOUND, criteria, Set.of())
                .map(assignment -> new RoutingDecision(assignment, ChangeReason.ROUTED));
    }

    /** Returns the assignment under the routing rules, or empty if no rule matches. */
    public Optional<RoutingDecision> byRule(RoutingCriteria criteria) {
        Optional<RoutingDecision> usual = byOwnRule(criteria);
        boolean hasPerson =
                usual.map(decision -> decision.assignment.assignee()).isPresent();
        return criteria.today() && !hasPerson
                ? personOnDuty(criteria, Set.of())
                        .map(assignment -> new RoutingDecision(assignment, ChangeReason.TODAY))
                        .or(() -> usual)
                : usual;
    }

    /** A matter for today must not lie with a closed office, so it goes to whoever would get an emergency there. */
    private Optional<Assignment> personOnDuty(RoutingCriteria criteria, Set<StaffId> asked) {
        RoutingCriteria pressing = pressing(criteria);
        return rules().route(pressing)
                .flatMap(route ->
                        atLevel(route.level(), pressing, asked).or(() -> above(route.level(), pressing, asked)))
                .filter(assignment -> assignment.assignee() != null && !asked.contains(assignment.assignee()))
                .map(assignment ->
                        deadlinesFor(criteria).assigned(assignment, routing().today(criteria.category()), true, now));
    }

    /** Emergencies go to the property company's people, who must not get a complaint about their own company, or a personal matter. */
    private RoutingCriteria pressing(RoutingCriteria criteria) {
        return rules().staysWithCommunity(criteria) ? criteria : criteria.asPressing();
    }

    /** Offers a ticket that lies with an office to somebody who is on duty now, from the level of its rule up to its own. */
    public Optional<Assignment> offer(Ticket ticket, PastOffers past) {
        RoutingCriteria criteria = RoutingCriteria.of(ticket);
        return rules().levelsOf(criteria, ticket.level())
                .filter(level -> ticket.status() == TicketStatus.DISPATCHED && past.allows(level))
                // Deadlines are dear to compute, and at night thousands of tickets find nobody.
                .filter(level -> assigneeAt(level, criteria, past.passed()).isPresent())
                .map(level ->
                        level == ticket.level() ? next(ticket, past.passed()) : atLevel(level, criteria, past.passed()))
                .flatMap(Optional::stream)
                .findFirst()
                .or(() -> Optional.of(criteria)
                        .filter(RoutingCriteria::today)
                        .flatMap(today -> personOnDuty(today, past.passed()))
                        .filter(assignment -> past.allows(assignment.level())));
    }

    /** Returns the deadlines for a ticket. Those of a matter for today end only while somebody works who could be asked. */
    public Deadlines deadlinesFor(RoutingCriteria criteria) {
        if (!criteria.today() || criteria.urgent()) {
            return deadlines;
        }
        Set<StaffId> people = Stream.of(criteria, pressing(criteria))
                .flatMap(
                        each -> rules().levelsOf(each, Level.COMMUNITY).flatMap(level -> rules().peopleAt(level, each)))
                .collect(Collectors.toSet());
        return deadlines.within(new StaffedHours(deadlines.calendar(), roles, people));
    }

    /**
     * Returns who takes over a ticket that has become a matter for today. Returns empty if it stays where it is: its assignee is
     * on duty, or nobody else is.
     */
    public Optional<Assignment> forToday(Ticket ticket) {
        StaffId assignee = ticket.assignee();
        if (assignee != null && roles.isOnDuty(assignee, deadlines.calendar(), local())) {
            return Optional.empty();
        }
        return Optional.of(anew(ticket)).filter(next -> !Objects.equals(next.assignee(), assignee));
    }

    /** Returns whether somebody is on leave. */
    public boolean isAway(@Nullable StaffId staff) {
        return staff != null && roles.leaves().isAway(staff, local().toLocalDate());
    }

    /** Returns the assignment that the ticket would get if it were reported now. */
    public Assignment anew(Ticket ticket) {
        RoutingCriteria criteria = RoutingCriteria.of(ticket);
        return byRule(criteria).map(RoutingDecision::assignment).orElseGet(() -> atDispatchers(criteria));
    }

    private Optional<RoutingDecision> byOwnRule(RoutingCriteria criteria) {
        return rules().route(criteria).flatMap(route -> {
            Optional<Assignment> here = atLevel(route.level(), criteria, Set.of());
            return here.isPresent()
                    ? here.map(assignment -> new RoutingDecision(assignment, ChangeReason.ROUTED))
                    : above(route.level(), criteria)
                            .map(assignment -> new RoutingDecision(assignment, ChangeReason.NOBODY_ON_DUTY));
        });
    }

    /** Assigns the next candidate at the same level. Returns empty if there is none. */
    public Optional<Assignment> next(Ticket ticket, Set<StaffId> asked) {
        RoutingCriteria criteria = RoutingCriteria.of(ticket);
        return atLevel(ticket.level(), criteria, asked)
                .filter(assignment -> assignment.assignee() != null)
                .map(assignment -> deadlinesFor(criteria)
                        .reassigned(
                                assignment.withDeadlines(
                                        null, null, ticket.assignment().limitAt()),
                                rules().limits(ticket.level(), criteria),
                                criteria.countsElapsedTime(),
                                now));
    }

    /** Assigns somebody who would be asked if they were on duty: at the ticket's level, or else at that of its rule. */
    public Optional<Assignment> offDuty(Ticket ticket, Set<StaffId> asked) {
        AssignmentPolicy anyTime =
                new AssignmentPolicy(deadlines, directory, roles.ignoringDuty(), communityOffice, now);
        RoutingCriteria criteria = RoutingCriteria.of(ticket);
        return anyTime.next(ticket, asked)
                .or(() -> rules().route(criteria)
                        .flatMap(route -> anyTime.atLevel(route.level(), criteria, asked))
                        .filter(assignment -> assignment.assignee() != null));
    }

    /** Assigns the next higher level that has an assignee or an office with people. Returns empty if there is none. */
    public Optional<Assignment> above(Ticket ticket) {
        return above(ticket, Set.of());
    }

    /** Assigns the next available higher level, preferring staff who have not declined the ticket. */
    public Optional<Assignment> above(Ticket ticket, Set<StaffId> declined) {
        return above(ticket.level(), RoutingCriteria.of(ticket), declined);
    }

    /** Like {@link #above(Ticket)}, but also to a street without people here. Staff who do that by hand tell the street themselves. */
    public Optional<Assignment> aboveByHand(Ticket ticket) {
        return above(ticket)
                .or(() -> routing()
                        .above(ticket.level())
                        .flatMap(level -> atLevel(level, RoutingCriteria.of(ticket), Set.of())));
    }

    /** Dispatches the ticket again at its level, preferring staff who have not declined it. */
    public Assignment redispatch(Ticket ticket, Set<StaffId> declined) {
        RoutingCriteria criteria = RoutingCriteria.of(ticket);
        return atLevelAvoiding(ticket.level(), criteria, declined)
                .orElseGet(() -> above(ticket.level(), criteria).orElseGet(() -> atDispatchers(criteria)));
    }

    /**
     * Returns a manual assignment. The same level keeps its resolution deadline; another level gets a new one. Without an
     * assignee, the ticket goes to the level's staff or office.
     */
    public Assignment manual(Ticket ticket, @Nullable Level level, @Nullable StaffId assignee) {
        RoutingCriteria criteria = RoutingCriteria.of(ticket);
        Level which = level == null ? ticket.level() : level;
        boolean same = which == ticket.level();
        if (assignee == null && (!same || which == Level.BUILDING)) {
            return (same ? next(ticket, Set.of()) : atLevel(which, criteria, Set.of()))
                    .or(() -> above(which, criteria))
                    .orElseGet(() -> atDispatchers(criteria));
        }
        Assignment holder = same && which != Level.BUILDING && !holders().isMisplaced(ticket)
                ? ticket.assignment().withAssignee(assignee)
                : holders().at(which, criteria, assignee);
        Instant resolveBy = same ? ticket.assignment().limitAt() : null;
        return deadlinesFor(criteria)
                .reassigned(
                        holder.withDeadlines(null, null, resolveBy),
                        rules().limits(which, criteria),
                        criteria.countsElapsedTime(),
                        now);
    }

    /** Returns a dispatcher's assignment. A ticket that they give to somebody of another office goes to that office, and keeps its deadline. */
    public Assignment dispatched(Ticket ticket, @Nullable Level level, @Nullable StaffId assignee) {
        Assignment chosen = manual(ticket, level, assignee);
        RoutingCriteria criteria = RoutingCriteria.of(ticket);
        return Optional.ofNullable(assignee)
                .filter(any -> chosen.level() == ticket.level())
                .flatMap(person -> rules().otherLevelOf(person, ticket.level(), criteria))
                .map(own -> holders()
                        .at(own, criteria, assignee)
                        .withDeadlines(chosen.remindAt(), chosen.dueAt(), chosen.limitAt()))
                .orElse(chosen);
    }

    /** Returns a reopened ticket to its resolver under a higher office. The failed repair gets no more time than the first one had. */
    public Assignment returned(Ticket ticket, Assignment overseeing) {
        RoutingCriteria criteria = RoutingCriteria.of(ticket);
        return deadlinesFor(criteria)
                .assigned(
                        overseeing.withAssignee(ticket.assignee()),
                        rules().limits(ticket.level(), criteria),
                        criteria.countsElapsedTime(),
                        now);
    }

    /** Restarts the deadlines of an overdue ticket at the highest level, or of one whose priority has changed. */
    public Assignment restartDeadlines(Ticket ticket) {
        return deadlinesFor(RoutingCriteria.of(ticket))
                .restarted(
                        ticket.assignment(),
                        ticket.status(),
                        rules().limits(ticket.level(), RoutingCriteria.of(ticket)),
                        ticket.countsElapsedTime(),
                        now);
    }

    /** Returns those whom the rules ask first about such a ticket, on duty or not. */
    public Set<StaffId> responsibleFor(Ticket ticket) {
        return rules().firstAsked(RoutingCriteria.of(ticket));
    }

    /** Returns the possible assignees for the ticket's place, nearest first. A ticket without a place may be anybody's. */
    public List<StaffMember> candidates(Ticket ticket) {
        Place place = rules().place(RoutingCriteria.of(ticket));
        Stream<StaffMember> others = place == null
                ? roles.roles().stream().map(AreaRole::holder).filter(StaffMember::isReachable)
                : Stream.empty();
        return Stream.concat(roles.staffCovering(place, directory).stream(), others)
                .filter(member -> !holders().wouldReachAccused(ticket, null, member.id()))
                .distinct()
                .toList();
    }

    /** Returns those who look after the ticket's place but get no notifications, nearest first. Only a person gives them work. */
    public List<StaffMember> unreachableCandidates(Ticket ticket) {
        return roles.everybodyCovering(rules().place(RoutingCriteria.of(ticket)), directory).stream()
                .filter(member -> !member.isReachable() && !holders().wouldReachAccused(ticket, null, member.id()))
                .toList();
    }

    private Optional<Assignment> above(Level level, RoutingCriteria criteria) {
        return above(level, criteria, Set.of());
    }

    private Optional<Assignment> above(Level level, RoutingCriteria criteria, Set<StaffId> declined) {
        Optional<Level> higher = routing().above(level);
        while (higher.isPresent()) {
            Optional<Assignment> assignment = atLevelAvoiding(higher.get(), criteria, declined);
            if (assignment.isPresent() && rules().hasPeople(higher.get(), criteria)) {
                return assignment;
            }
            higher = routing().above(higher.get());
        }
        return Optional.empty();
    }

    /** Assigns a level, preferring staff who have not declined. */
    private Optional<Assignment> atLevelAvoiding(Level level, RoutingCriteria criteria, Set<StaffId> declined) {
        return atLevel(level, criteria, declined)
                .filter(assignment -> assignment.assignee() != null)
                .or(() -> atLevel(level, criteria, Set.of()));
    }

    /** Returns the assignment at a level, or empty if it has neither an available assignee nor an office. */
    private Optional<Assignment> atLevel(Level level, RoutingCriteria criteria, Set<StaffId> asked) {
        Place place = rules().place(criteria);
        StaffId assignee = assigneeAt(level, criteria, asked).orElse(null);
        boolean hasOffice = level != Level.BUILDING
                && (level != Level.COMPOUND
                        || (!criteria.aboutCompany()
                                && ((place != null && !place.office().isEmpty())
                                        || !routing().settingsOf(level).office().isEmpty())));
        if (assignee == null && !hasOffice) {
            return Optional.empty();
        }
        Assignment assignment = holders().at(level, criteria, assignee);
        return Optional.of(deadlinesFor(criteria)
                .assigned(assignment, rules().limits(level, criteria), criteria.countsElapsedTime(), now));
    }

    private Optional<StaffId> assigneeAt(Level level, RoutingCriteria criteria, Set<StaffId> asked) {
        Place place = rules().place(criteria);
        Reach reach = rules().reach(level, criteria);
        // The nearest person drops everything for an emergency, however much it is.
        boolean emergency = criteria.countsAsEmergency();
        return rules().titles(level, criteria, reach).stream()
                .map(equals -> roles.onDutyFor(equals, reach, place, directory, deadlines.calendar(), local()).stream()
                        // A colleague who raises an alarm may need help, so they are not sent to it.
                        .filter(member -> !(emergency && criteria.isReportedBy(member)))
                        .map(StaffMember::id)
                        .filter(person -> holders().mayBeAsked(person, level, criteria))
                        .toList())
                .flatMap(onDuty -> (emergency
                                ? onDuty
                                : roles.workload().busyLast(onDuty, routing().jobLimit()))
                        .stream())
                .filter(each -> !asked.contains(each))
                .findFirst();
    }

    public Holders holders() {
        return rules().holders();
    }

    Responsibilities rules() {
        return new Responsibilities(deadlines, directory, roles, communityOffice, local());
    }

    private LocalDateTime local() {
        return now.atZone(deadlines.zone()).toLocalDateTime();
    }

    private Routing routing() {
        return deadlines.routing();
    }
}
