package org.bandeng.ticket;

import java.util.Set;
import java.util.function.Function;
import org.bandeng.community.PhoneContacts.ContactDetails;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.ticket.price.Price;
import org.bandeng.ticket.price.Quote;
import org.jspecify.annotations.Nullable;

/**
 * Decides which tickets a staff member may see, and how much of each. Pages, searches, exports, pushes and chat replies all ask
 * this rule. Queries select the tickets that it {@link #covers} by {@code scope}, {@code staff} and {@link #firmCondition}. Pure.
 *
 * @param staff null if only the scope counts
 * @param scope always empty for a steward, who sees only assigned tickets
 * @param placeNames gives the directory's name of a place, which has no room
 */
public record TicketVisibility(
        @Nullable StaffId staff,
        Role role,
        Scope scope,
        Confidentiality confidentiality,
        Function<@Nullable PlaceId, String> placeNames) {

    /** Every ticket. */
    public static final TicketVisibility ALL = new TicketVisibility(null, Role.ADMIN, Scope.EVERYWHERE);

    public TicketVisibility {
        scope = role == Role.STEWARD ? scope.within(Set.of()) : scope;
    }

    /** Creates a rule that knows neither the office's scripts nor its places. It is enough to select tickets. */
    public TicketVisibility(@Nullable StaffId staff, Role role, Scope scope) {
        this(staff, role, scope, Confidentiality.DEFAULT, place -> "");
    }

    /** How much of a ticket somebody sees. Each level includes those before it. */
    public enum Access {
        NONE,
        /** Its number, category, status and stairwell, but nobody's words. */
        OUTLINE,
        /** Its texts with names and numbers masked, and no pictures. */
        MASKED,
        /** Its texts, pictures and messages. */
        FULL,
        /** Also the reporter's stored telephone number. */
        CONTACT
    }

    /** Returns the level for a ticket. Its assignee needs everything, whatever their role and area. */
    public Access accessTo(Ticket ticket) {
        if (isKeptFromFirm(ticket)) {
            return Access.NONE;
        }
        if (isAssigneeOf(ticket)) {
            return Access.CONTACT;
        }
        if (!scope.contains(ticket.place())) {
            return Access.NONE;
        }
        return switch (role) {
            case STEWARD -> Access.NONE;
            case VIEWER -> isSensitive(ticket) ? Access.OUTLINE : Access.MASKED;
            case HANDLER -> Access.FULL;
            case DISPATCHER, ADMIN -> Access.CONTACT;
        };
    }

    private boolean isAssigneeOf(Ticket ticket) {
        return staff != null && staff.equals(ticket.assignee());
    }

    /** A firm's people see what is or was with their company while it manages the place, emergencies, and their own jobs. */
    private boolean isKeptFromFirm(Ticket ticket) {
        Scope.Firm firm = scope.firm();
        if (firm == null) {
            return false;
        }
        if (firm.id().equals(ticket.company())) {
            return ticket.place() != null && !firm.managed().contains(ticket.place());
        }
        return ticket.aboutCompany() || !(ticket.urgent() || isAssigneeOf(ticket));
    }

    /**
     * Returns the SQL that does what {@link #isKeptFromFirm} does. It adds to the condition for the area, which already leaves out
     * the places of other companies, except for the member's own jobs.
     *
     * @param ticket the name of the table in the query
     */
    public String firmCondition(String ticket) {
        Scope.Firm firm = scope.firm();
        return firm == null ? "true" : """
      (not %1$s.about_company and case when %1$s.company_id = %2$d
          then %1$s.assignee_id is distinct from %3$d or %1$s.place_id is null or organisation_at(%1$s.place_id) = %2$d
          else %1$s.urgent or %1$s.assignee_id = %3$d end)""".formatted(ticket, firm.id().value(), staff == null ? 0 : staff.value());
    }

    /** A viewer helps nobody, so they need not know who may harm themselves or is being beaten. */
    public boolean isSensitive(Ticket ticket) {
        return confidentiality.covers(ticket) || PersonalAlarms.tellsOfHarm(ticket);
    }

    /** Returns whether the ticket is visible. */
    public boolean covers(Ticket ticket) {
        return accessTo(ticket) != Access.NONE;
    }

    /** Returns whether the member sees enough of the ticket to work on it. */
    public boolean mayWorkOn(Ticket ticket) {
        return accessTo(ticket).compareTo(Access.FULL) >= 0;
    }

    /** Returns whether the member may see the reporter's telephone number. */
    public boolean mayCall(Ticket ticket) {
        return accessTo(ticket) == Access.CONTACT;
    }

    /** Returns whether the member may read conversations and look residents up by name or number. */
    public boolean seesResidents() {
        return role.isAtLeast(Role.HANDLER);
    }

    /** Returns a text about the ticket as the member may read it; empty if they may read none. */
    public String mask(Ticket ticket, String text) {
        return switch (accessTo(ticket)) {
            case NONE, OUTLINE -> "";
            case MASKED -> PersonalData.mask(text);
            case FULL, CONTACT -> text;
        };
    }

    /** Returns the reporter without what the member may not read. The number still has to be masked unless they {@link #mayCall}. */
    public ContactDetails mask(Ticket ticket, ContactDetails reporter) {
        return new ContactDetails(
                mayWorkOn(ticket) ? reporter.name() : "",
                accessTo(ticket).compareTo(Access.MASKED) >= 0 ? reporter.phone() : "");
    }

    /** Returns the ticket as the member may read it. */
    public Ticket mask(Ticket ticket) {
        return mask(ticket, ticket);
    }

    private Ticket mask(Ticket present, Ticket version) {
        return switch (accessTo(present)) {
            case NONE -> outline(version, "");
            case OUTLINE -> outline(version, placeNames.apply(version.place()));
            case MASKED -> version.mapTexts(PersonalData::mask);
            case FULL, CONTACT -> version;
        };
    }

    /** Returns an event as the member may read it. The ticket's present state decides, not the state after the event. */
    public TicketEvent mask(Ticket ticket, TicketEvent event) {
        return with(event, mask(ticket, event.ticket()), isCode(event) ? event.note() : mask(ticket, event.note()));
    }

    /** Returns the quote and the payment as the member may read them. An outline has neither. */
    public Price mask(Ticket ticket, Price price) {
        Quote quote = price.quote();
        if (accessTo(ticket).compareTo(Access.MASKED) < 0) {
            return Price.NONE;
        }
        return quote == null
                ? price
                : new Price(
                        new Quote(quote.amount(), mask(ticket, quote.subject()), quote.version(), quote.status()),
                        price.paid());
    }

    /** The note of a rating is its score, and that of a priority that staff have set is its code. */
    private static boolean isCode(TicketEvent event) {
        return event.action() == TicketAction.RATE
                || (event.action() == TicketAction.PRIORITIZE && event.actor().staff() != null);
    }

    /**
     * Returns an event as a webhook gets it. Nobody has asked for its words, so those of a confidential ticket or an erased reporter
     * stay here. A receiver that needs them reads the ticket, which the audit log records.
     */
    public TicketEvent forWebhook(Ticket ticket, TicketEvent event, boolean reporterErased) {
        return isKeptFromWebhook(ticket, event, reporterErased)
                ? with(event, outline(event.ticket(), ""), "")
                : mask(ticket, event);
    }

    /** Returns the price that goes to a webhook with an event. It stays here whenever the words do. */
    public Price forWebhook(Ticket ticket, TicketEvent event, boolean reporterErased, Price price) {
        return isKeptFromWebhook(ticket, event, reporterErased) ? Price.NONE : mask(ticket, price);
    }

    private boolean isKeptFromWebhook(Ticket ticket, TicketEvent event, boolean reporterErased) {
        return reporterErased || confidentiality.covers(ticket) || confidentiality.covers(event.ticket());
    }

    /** Returns whether a resident may read what staff note on a ticket. Those who only follow a confidential one may not. */
    public static boolean showsNotesTo(ResidentId reader, Ticket ticket, Confidentiality confidentiality) {
        return ticket.resident().equals(reader) || !confidentiality.covers(ticket);
    }

    private static TicketEvent with(TicketEvent event, Ticket ticket, String note) {
        return new TicketEvent(
                event.id(), event.action(), event.actor(), ticket, event.cause(), note, event.isPrivate());
    }

    /** Returns the outline for a former assignee. They keep the place that they knew, and do not learn of a complaint about their company. */
    public static Ticket outlineSince(Ticket known, Ticket ticket) {
        return outline(
                ticket.aboutCompany() ? ticket.withCategory(known.category(), known.title()) : ticket,
                known.placeText());
    }

    /**
     * Returns a ticket without anybody's words, for somebody who may not see it but must hear of it.
     *
     * @param place what they may know of its place
     */
    public static Ticket outline(Ticket ticket, String place) {
        return ticket.mapTexts(text -> "").withPlaceText(place).withoutVisit();
    }
}
