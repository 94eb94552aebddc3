package org.bandeng.ticket.routing;

import java.util.Optional;
import org.bandeng.community.Organisation;
import org.bandeng.community.OrganisationId;
import org.bandeng.community.Organisations;
import org.bandeng.community.Place;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.routing.AssignmentPolicy.RoutingCriteria;
import org.jspecify.annotations.Nullable;

/** Decides which organisation holds a ticket at each level, and whose people may be asked there. Pure. */
public final class Holders {
    /** The packaged rules have this in place of a town's name. */
    private static final String ANY_TOWN = "街道办事处";

    private final Responsibilities rules;
    private final Organisations organisations;

    Holders(Responsibilities rules) {
        this.rules = rules;
        this.organisations = rules.roles().organisations();
    }

    /** Returns an assignment without deadlines. */
    Assignment at(Level level, RoutingCriteria criteria, @Nullable StaffId assignee) {
        String name = nameAt(level, criteria, assignee);
        // The rules may have their own name for the estate's company.
        Optional<Organisation> holder = organisations
                .named(name)
                .or(() -> organisations
                        .companyAt(rules.place(criteria))
                        .filter(any -> level == Level.COMPOUND && !criteria.aboutCompany()));
        return Assignment.to(level, name, holder.map(Organisation::id).orElse(null), assignee);
    }

    private String nameAt(Level level, RoutingCriteria criteria, @Nullable StaffId assignee) {
        Place place = rules.place(criteria);
        String written = rules.deadlines().routing().settingsOf(level).office();
        if (level == Level.STREET && (written.isEmpty() || written.equals(ANY_TOWN))) {
            return organisations
                    .town()
                    .map(Organisation::name)
                    .orElse(written.isEmpty() ? rules.communityOffice() : written);
        }
        if (criteria.aboutCompany() && level.compareTo(Level.COMMUNITY) < 0) {
            return nameAt(Level.COMMUNITY, criteria, null);
        }
        if (!written.isEmpty()) {
            return written;
        }
        // A building has no office. Its ticket is with the company only if the company's own steward has it.
        boolean local = level == Level.COMPOUND || (level == Level.BUILDING && worksForCompany(assignee, place));
        if (local && place != null && !place.office().isEmpty()) {
            return place.office();
        }
        return organisations
                .communityAt(place, rules.directory())
                .filter(any -> !organisations.isRunByCompany())
                .map(Organisation::name)
                .orElse(rules.communityOffice());
    }

    private boolean worksForCompany(@Nullable StaffId person, @Nullable Place place) {
        return person != null
                && levelByEmployer(person, place)
                        .or(() -> rules.levelByTitles(person))
                        .equals(Optional.of(Level.COMPOUND));
    }

    /** Returns the level at which a person's employer holds tickets at a place; empty if it holds none there, or is unknown. */
    Optional<Level> levelByEmployer(StaffId person, @Nullable Place place) {
        return organisations.employerOf(person).flatMap(employer -> switch (employer.kind()) {
            case COMMUNITY -> Optional.of(Level.COMMUNITY);
            case COMPANY -> Optional.of(Level.COMPOUND).filter(any -> manages(employer.id(), place));
            case TOWN, CONTRACTOR -> Optional.empty();
        });
    }

    private boolean manages(OrganisationId company, @Nullable Place place) {
        return organisations
                .companyAt(place)
                .filter(found -> found.id().equals(company))
                .isPresent();
    }

    /** Returns whether a request has a community of its own, above which the office of the settings reads the inbox as the town. */
    boolean hasTownAbove(RoutingCriteria criteria) {
        return organisations
                .own()
                .filter(own -> own.kind() == Organisation.Kind.TOWN)
                .flatMap(own -> organisations
                        .communityAt(rules.place(criteria), rules.directory())
                        .filter(community -> !community.id().equals(own.id())))
                .isPresent();
    }

    /** Returns whether a request that is no complaint belongs to the company, as a wrong bill does. */
    boolean isCompanyBusiness(RoutingCriteria criteria) {
        return criteria.category().equals(RequestKind.COMPANY_CATEGORY)
                && !criteria.aboutCompany()
                && !criteria.countsAsEmergency()
                && organisations.companyAt(rules.place(criteria)).isPresent();
    }

    /** A company's people work for it in its own estates. Where no company manages, they help out as a contractor does. */
    public boolean mayBeAsked(StaffId person, Level level, RoutingCriteria criteria) {
        Organisation firm = organisations.firmOf(person).orElse(null);
        if (firm == null || criteria.aboutCompany()) {
            return firm == null && !wouldStandInForCompany(person, level, criteria);
        }
        if (firm.kind() == Organisation.Kind.CONTRACTOR) {
            return true;
        }
        Place place = rules.place(criteria);
        boolean foreign = organisations.companyAt(place).isPresent() && !manages(firm.id(), place);
        return !foreign && (criteria.countsAsEmergency() || (place != null && level.compareTo(Level.COMMUNITY) < 0));
    }

    /** The community's people do not do a company's ordinary jobs for lack of a trade. They do if the office has chosen so. */
    private boolean wouldStandInForCompany(StaffId person, Level level, RoutingCriteria criteria) {
        Place place = rules.place(criteria);
        return level == Level.COMPOUND
                && !criteria.countsElapsedTime()
                && !criteria.aboutCompany()
                && levelByEmployer(person, place).equals(Optional.of(Level.COMMUNITY))
                && organisations.companyAt(place).isPresent()
                && rules.deadlines().routing().chosenFor(criteria.kind().id()).isEmpty()
                && rules.route(criteria).filter(rule -> !rule.role().isEmpty()).isEmpty();
    }

    /** Returns whether a dispatcher's choice would give a complaint about the company to that company, or to any firm. */
    public boolean wouldReachAccused(Ticket ticket, @Nullable Level level, @Nullable StaffId assignee) {
        boolean toCompany = level == Level.COMPOUND
                && ticket.level() != level
                && companyFor(ticket).isPresent();
        return ticket.aboutCompany()
                && (toCompany || organisations.firmOf(assignee).isPresent());
    }

    /** Returns the company of a ticket's place. */
    public Optional<Organisation> companyFor(Ticket ticket) {
        return organisations.companyAt(rules.place(RoutingCriteria.of(ticket)));
    }

    /** Returns whether a person works for a firm, and the ticket has gone up from there to the community. No emergency waits for that. */
    public boolean isAboveFirmOf(@Nullable StaffId person, Ticket ticket) {
        return !ticket.urgent()
                && ticket.level().compareTo(Level.COMMUNITY) >= 0
                && organisations.firmOf(person).isPresent();
    }

    /** Returns whether a ticket is still in the hands of a firm that may no longer read it. */
    public boolean isMisplaced(Ticket ticket) {
        OrganisationId firm =
                organisations.firmOf(ticket.assignee()).map(Organisation::id).orElse(null);
        OrganisationId company = ticket.company();
        if (company == null) {
            return ticket.aboutCompany() && firm != null;
        }
        boolean inItsHands =
                company.equals(firm) || company.equals(ticket.assignment().organisation());
        return inItsHands && hasLeftItsCompany(ticket);
    }

    /** Returns whether the company that has held a ticket does not manage its place. */
    public boolean hasLeftItsCompany(Ticket ticket) {
        OrganisationId company = ticket.company();
        return company != null
                && rules.place(RoutingCriteria.of(ticket)) != null
                && organisations.isCompany(company)
                && !company.equals(
                        at(Level.COMPOUND, RoutingCriteria.of(ticket), null).organisation());
    }

    /** Returns whether a ticket may hold what the company must not read: a complaint about it, or a matter that is no kind of job. */
    public boolean isKeptFromCompany(Ticket ticket) {
        return !organisations.isRunByCompany()
                && (ticket.aboutCompany()
                        || (ticket.company() == null && rules.mayBePersonal(RoutingCriteria.of(ticket))));
    }
}
