package org.bandeng.simulation;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A company's people learn nothing of a complaint, or of a ticket that was never with their company, except for emergencies and their
 * own jobs. No complaint is theirs, and each ticket is with the organisation that its level and estate call for.
 *
 * <p>What is a complaint follows from the steps, and who works for whom from {@link Company}. The program's own marks are not read.
 */
final class CompaniesAreKeptOut implements Invariant {
    private static final String TOWN = "街道办事处";
    private static final String COMPLAINT_TITLE = "物业服务与收费";

    private final Set<Long> complaints = new HashSet<>();
    private final Set<Job> jobs = new HashSet<>();
    private final Set<Alarm> alarms = new HashSet<>();
    private final Set<String> reported = new HashSet<>();

    private record Job(long ticket, Person person) {}

    private record Alarm(long ticket, Company company) {}

    @Override
    public void check(Outcome outcome, Consumer<Violation> violations) throws Exception {
        outcome.tickets().forEach(ticket -> remember(ticket, outcome));
        for (TicketState ticket : outcome.tickets()) {
            faults(ticket, outcome).forEach((rule, broken) -> {
                if (broken && reported.add(ticket.id() + rule)) {
                    violations.accept(outcome.violation(rule, ticket, ticket));
                }
            });
        }
        outcome.messages().forEach(message -> checkMessage(message, outcome, violations));
        checkWords(outcome, violations);
        if (!outcome.events().isEmpty()) {
            for (Company company : Company.values()) {
                checkExport(company, outcome, violations);
            }
        }
    }

    private void remember(TicketState ticket, Outcome outcome) {
        String kind = outcome.step().kind();
        if ((kind.equals(CompanySteps.COMPLAIN) && outcome.had(ticket, "open"))
                || (kind.equals(CompanySteps.CALL_IT_COMPLAINT) && outcome.had(ticket, "recategorize"))
                || carriesOnComplaint(ticket, outcome)) {
            complaints.add(ticket.id());
        }
        if (ticket.assignee() != null) {
            jobs.add(new Job(ticket.id(), ticket.assignee()));
        }
        // An alarm without an estate calls the duty of every estate that it may be in.
        Stream.of(Company.values())
                .filter(company -> ticket.urgent()
                        && (company.manages(ticket) || ticket.stairwell().isEmpty()))
                .forEach(company -> alarms.add(new Alarm(ticket.id(), company)));
    }

    /** A neighbour gets a ticket of their own when the one that they had joined is withdrawn or moved. */
    private boolean carriesOnComplaint(TicketState ticket, Outcome outcome) {
        return outcome.had(ticket, "open")
                && complaints.contains(outcome.subject())
                && !outcome.step().kind().equals(CompanySteps.PASS_TO_COMPANY)
                && ticket.category().equals("property-mgmt");
    }

    private Map<String, Boolean> faults(TicketState ticket, Outcome outcome) {
        boolean complaint = complaints.contains(ticket.id());
        Map<String, Boolean> faults = new LinkedHashMap<>();
        faults.put(
                "a complaint is assigned to a company's colleague",
                complaint
                        && ticket.isOpen()
                        && Company.employing(ticket.assignee()).isPresent());
        faults.put(
                "a ticket is with the wrong organisation",
                ticket.isOpen() && !ticket.office().equals(holderOf(ticket, complaint)));
        Optional<Company> acting =
                Company.employing(outcome.actor()).filter(company -> outcome.isOwnStep(outcome.actor(), ticket));
        faults.put(
                "a company changes a ticket that is not its business",
                acting.isPresent()
                        && !outcome.eventsOf(ticket).isEmpty()
                        && !sees(outcome.actor(), acting.get(), outcome.former(ticket)));
        faults.put(
                "a company's dispatcher opens a ticket that is not its business",
                acting.isPresent()
                        && outcome.step().kind().equals("company-reads")
                        && outcome.turns().stream()
                                .anyMatch(turn -> turn.answer().contains("/" + ticket.number() + "/panel"))
                        && !sees(outcome.actor(), acting.get(), ticket));
        return faults;
    }

    /** A building has no office, so its ticket is with the company only while one of that company's people has it. */
    private static String holderOf(TicketState ticket, boolean complaint) {
        String community = Company.OTHER.manages(ticket) ? Company.OTHER_COMMUNITY : Company.OWN_COMMUNITY;
        Optional<Company> company = Company.managing(ticket).filter(any -> !complaint);
        return switch (ticket.level()) {
            case "street" -> TOWN;
            case "compound" -> company.map(each -> each.office).orElse(community);
            case "building" ->
                company.filter(any -> company.equals(Company.employing(ticket.assignee())))
                        .map(each -> each.office)
                        .orElse(community);
            default -> community;
        };
    }

    /** Returns whether a company's colleague may look a ticket up now. */
    private boolean sees(Person person, Company company, TicketState ticket) {
        boolean inArea =
                company.manages(ticket) && (ticket.urgent() || ticket.offices().contains(company.office));
        return !complaints.contains(ticket.id()) && (inArea || ticket.assignee() == person);
    }

    /** People also hear how a matter ends that they have known. Of a new complaint they hear only that the job is no longer theirs. */
    private boolean mayHear(SentMessage message, Company company, TicketState ticket, Outcome outcome) {
        if (complaints.contains(ticket.id())) {
            return jobs.contains(new Job(ticket.id(), message.to()))
                    && new Wording(message.about(ticket), outcome.now()).releasesAssignee()
                    && !message.about(ticket).contains(COMPLAINT_TITLE);
        }
        return ticket.offices().contains(company.office)
                || jobs.contains(new Job(ticket.id(), message.to()))
                || alarms.contains(new Alarm(ticket.id(), company))
                || isCallForHelp(message, ticket, outcome);
    }

    /** An alarm that nobody accepts is told to the dispatchers of other areas too. They read no room and no words. */
    private static boolean isCallForHelp(SentMessage message, TicketState ticket, Outcome outcome) {
        return (ticket.urgent() || outcome.former(ticket).urgent())
                && !(message.text() + message.variables()).matches("(?s).*(止不住|单元[0-9]{3}).*");
    }

    /** A reply may repeat the number that its reader has typed, and carry messages that were checked when they were written. */
    private void checkMessage(SentMessage message, Outcome outcome, Consumer<Violation> violations) {
        Optional<Company> company = Company.employing(message.to());
        if (company.isEmpty() || message.notice().isEmpty()) {
            return;
        }
        for (TicketState ticket : outcome.tickets()) {
            boolean named = message.ticketId() == ticket.id() || names(message.text(), ticket);
            if (named && !mayHear(message, company.get(), ticket, outcome)) {
                violations.accept(new Violation(
                        "a company is told of " + kindOf(ticket) + ", in the message " + message.notice(),
                        ticket.id(),
                        message.toString()));
            }
        }
    }

    private static void checkWords(Outcome outcome, Consumer<Violation> violations) {
        Stream.of(
                        outcome.messages().stream()
                                .filter(message ->
                                        Company.employing(message.to()).isPresent())
                                .map(message -> message.text() + message.variables()),
                        outcome.turns().stream()
                                .filter(turn -> Company.employing(turn.person()).isPresent())
                                .map(Town.Turn::answer))
                .flatMap(texts -> texts)
                .flatMap(text -> CompanySteps.ACCUSATIONS.stream().filter(text::contains))
                .findFirst()
                .ifPresent(words -> violations.accept(new Violation(
                        "a company reads an accusation, after the step "
                                + outcome.step().kind(),
                        outcome.subject(),
                        words)));
    }

    /** The export must also have the company's own tickets, or an empty one would pass. */
    private void checkExport(Company company, Outcome outcome, Consumer<Violation> violations) throws Exception {
        List<String> rows = outcome.town()
                .opens(company.dispatcher, "/inbox/tickets.csv?view=all")
                .lines()
                .toList();
        for (TicketState ticket : outcome.tickets()) {
            boolean shown = rows.stream().anyMatch(row -> row.startsWith(ticket.number() + ","));
            boolean wrong = shown
                    ? !sees(company.dispatcher, company, ticket)
                    : ticket.isOpen() && ticket.office().equals(company.office);
            String rule =
                    shown ? "a company's export has " + kindOf(ticket) : "a company's export lacks its own ticket";
            if (wrong && reported.add(ticket.id() + rule)) {
                violations.accept(outcome.violation(rule, ticket, company + " " + ticket));
            }
        }
    }

    private String kindOf(TicketState ticket) {
        return complaints.contains(ticket.id()) ? "a complaint" : "somebody else's ticket";
    }

    private static boolean names(String text, TicketState ticket) {
        return Pattern.compile("(?<![0-9A-Za-z_-])" + ticket.number() + "(?![0-9A-Za-z_-])")
                .matcher(text)
                .find();
    }
}
