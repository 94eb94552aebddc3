package org.bandeng.simulation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One run from the first morning. It takes steps, and checks all invariants after each. */
final class Month {

    static final Map<String, StepKind> KINDS = Stream.of(
                    ResidentSteps.all(), AssigneeSteps.all(), OfficeSteps.all(), CompanySteps.all(), WorldSteps.all())
            .flatMap(List::stream)
            .collect(Collectors.toMap(StepKind::name, kind -> kind, (one, other) -> one, LinkedHashMap::new));

    private final Town town;
    private final List<Invariant> invariants = List.of(
            new ResidentsAreTold(),
            new AssigneesAreTold(),
            new AlarmsGetThrough(),
            new OutagesAreTold(),
            new NothingOutdatedArrives(),
            new AnswersFollowQuestions(),
            new SomebodyHasTheJob(),
            new ReportsAreKept(),
            new TicketsAreLookedAfter(),
            new DeadlinesFollowTheRules(),
            new MessagesAreAnswered(),
            new OnlyStaffEndAWait(),
            new SilenceLosesNoReport(),
            new EstatesHaveEvidence(),
            new SecretsAreKept(),
            new CompaniesAreKeptOut(),
            new StatisticsAddUp());
    private final Map<Long, String> labels = new LinkedHashMap<>();
    private Map<Long, TicketState> tickets = Map.of();
    private List<SentMessage> waiting = List.of();

    /**
     * What a step has come to.
     *
     * @param transcript everything that was said in it
     */
    record Result(boolean tookEffect, List<Violation> violations, Supplier<String> transcript) {}

    Month(SimulatedProgram program) {
        town = new Town(program);
    }

    /** Returns the tickets that steps can name. */
    Map<String, TicketState> labelled() {
        Map<String, TicketState> labelled = new LinkedHashMap<>();
        labels.forEach((id, label) -> labelled.put(label, tickets.get(id)));
        return labelled;
    }

    boolean isWeChatFailing() {
        return town.weChat().isFailing();
    }

    boolean hasOutage() {
        return !town.records().outages().isEmpty();
    }

    String labelOf(long ticket) {
        return labels.getOrDefault(ticket, Step.NONE);
    }

    /** Returns whether the step's ticket and actor exist. */
    boolean canTake(Step step) {
        TicketState ticket = labelled().get(step.ticket());
        if (ticket == null && KINDS.get(step.kind()).suits() != null) {
            return false;
        }
        Person actor = actor(step, ticket);
        return step.who().equals(Step.NONE) || (actor != null && actor != Person.AUDITOR && !town.isGone(actor));
    }

    Result take(Step step) throws Exception {
        if (!canTake(step)) {
            return new Result(false, List.of(), () -> "");
        }
        StepKind kind = KINDS.get(step.kind());
        TicketState ticket = labelled().get(step.ticket());
        Person actor = actor(step, ticket);
        town.beginStep();
        boolean allowed = kind.action().take(new Move(town, actor, ticket, step.value(), labelled()));
        Outcome outcome = observe(step, actor, ticket);
        List<Violation> violations = new ArrayList<>();
        for (Invariant invariant : invariants) {
            invariant.check(outcome, violations::add);
        }
        TicketState subject = tickets.get(outcome.subject());
        boolean caused = kind.event().isEmpty() || (subject != null && outcome.had(subject, kind.event()));
        return new Result(allowed && caused, violations, () -> transcript(outcome));
    }

    private Outcome observe(Step step, @Nullable Person actor, @Nullable TicketState ticket) {
        Map<Person, List<Arrival>> arrived = town.deliver();
        Records records = town.records();
        List<SentMessage> late = records.sentOf(waiting);
        waiting = records.undelivered();
        Map<Long, TicketState> before = tickets;
        tickets = records.tickets();
        long subject = ticket == null ? 0 : ticket.id();
        if (KINDS.get(step.kind()).opensTicket() && tickets.size() > before.size()) {
            subject = List.copyOf(tickets.keySet()).get(before.size());
            labels.put(subject, step.ticket());
        }
        return new Outcome(
                town,
                step,
                actor,
                subject,
                before,
                tickets,
                records.newEvents(),
                new Traffic(records.newMessages(), arrived, late, waiting),
                town.turns());
    }

    private static @Nullable Person actor(Step step, @Nullable TicketState ticket) {
        return switch (step.who()) {
            case Step.NONE -> null;
            case StepKind.REPORTER -> ticket.reporter();
            case StepKind.ASSIGNEE -> ticket.assignee();
            case StepKind.FOLLOWER ->
                ticket.followers().isEmpty()
                        ? null
                        : ticket.followers()
                                .get(ticket.ratings().size()
                                        % ticket.followers().size());
            default -> Person.of(step.who());
        };
    }

    private static String transcript(Outcome outcome) {
        return Stream.of(
                        Stream.of(outcome.now() + " " + Step.format(List.of(outcome.step())) + " "
                                + outcome.tickets().stream()
                                        .filter(ticket ->
                                                !outcome.eventsOf(ticket).isEmpty())
                                        .map(ticket -> ticket.number() + " " + outcome.eventsOf(ticket))
                                        .toList()),
                        outcome.turns().stream().map(turn -> "    from " + turn.person() + ": " + turn.words()),
                        outcome.traffic().arrived().entrySet().stream()
                                .flatMap(phone -> phone.getValue().stream()
                                        .map(arrival -> line("to " + phone.getKey(), arrival.text()))),
                        outcome.messages().stream()
                                .filter(outcome.traffic().waiting()::contains)
                                .map(message -> line(
                                        "waits for " + Objects.toString(message.to(), "the caller"), message.text())))
                .flatMap(lines -> lines)
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static String line(String whom, String text) {
        return "    %s: %s".formatted(whom, text.replaceAll("\n?<a .*</a>", "").replace('\n', ' '));
    }
}
