package org.bandeng.simulation;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the clerk and the administrator do in the inbox, and what the API clients do. */
final class OfficeSteps {

    static final String CALLER_PHONE = "13900001111";

    /** Stands in every private note. */
    static final String PRIVATE_WORDS = "脾气不好";

    private static final String CLERK = Person.CLERK.code();
    private static final String[] ASSIGNEES = Person.assigneeCodes();

    private OfficeSteps() {}

    static List<StepKind> all() {
        return Stream.of(ticketPage(), otherPages(), api())
                .flatMap(List::stream)
                .toList();
    }

    private static List<StepKind> ticketPage() {
        return List.of(
                clerk("dispatch", 8, TicketState::isOpen, "dispatch")
                        .with(ASSIGNEES)
                        .does(move -> move.submits("dispatch", "assignee=" + assignee(move), "note=请你去看看")),
                clerk("inbox-accept", 2, TicketState::isOffered, "accept")
                        .by(CLERK, Person.HANDLER.code())
                        .does(move -> move.submits("accept")),
                clerk("escalate", 1, TicketState::isOpen, "escalate")
                        .does(move -> move.submits("escalate", "note=物业办不了")),
                clerk("relocate", 4, TicketState::isOpen, "relocate")
                        .with(Move.STAIRWELLS)
                        .does(move -> move.submits("place", "place=幸福里" + move.stairwell())),
                clerk("prioritize", 2, TicketState::isOpen, "prioritize")
                        .with("today", "normal")
                        .does(move -> move.submits("priority", "priority=" + move.value())),
                clerk("inbox-set-visit", 5, TicketState::isOpen, "schedule/visit-agreed")
                        .with(Move.VISITS)
                        .does(move -> move.submits("appointment", "start=" + move.visit())),
                clerk("inbox-propose-visit", 2, TicketState::isOpen, "schedule")
                        .with(Move.VISITS)
                        .does(move -> move.submits("appointment", "start=" + move.visit(), "ask=true")),
                clerk("inbox-cancel-visit", 2, TicketState::hasVisit, "schedule/visit-cancelled")
                        .does(move -> move.submits("appointment/cancel")),
                clerk("inbox-resolve", 4, TicketState::isOpen, "resolve")
                        .does(move -> move.submits("resolve", "note=师傅说修好了")),
                // Most shared tickets are withdrawn or split first, so followers would seldom get to rate.
                clerk(
                                "resolve-shared",
                                4,
                                ticket -> ticket.isOpen() && !ticket.followers().isEmpty(),
                                "resolve")
                        .does(move -> move.submits("resolve", "note=师傅说修好了")),
                clerk("inbox-withdraw", 2, TicketState::isOpen, "withdraw")
                        .does(move -> move.submits("withdraw", "note=居民来电说不用了")),
                clerk("inbox-restore", 3, ticket -> ticket.is("withdrawn"), "restore")
                        .does(move -> move.submits("restore")),
                clerk("merge", 3, TicketState::isOpen, "merge")
                        .with(StepKind.OTHER_TICKET)
                        .does(OfficeSteps::merges),
                clerk("unmerge", 4, ticket -> ticket.is("merged"), "unmerge").does(move -> move.submits("unmerge")),
                clerk("undo", 50, ticket -> true, ".*").does(move -> move.submits("undo")),
                clerk("note", 2, ticket -> ticket.isOpen() && ticket.reporter() != null, "note")
                        .does(OfficeSteps::notes),
                clerk("reply", 2, ticket -> ticket.isOpen() && ticket.reporter() != null, "")
                        .does(move -> submits(move, "messages", "text=收到，我们在安排", "ticket=" + move.number())),
                clerk("hand-back", 3, ticket -> ticket.reporter() != null, "")
                        .does(move -> submits(move, "hand-back")));
    }

    private static List<StepKind> otherPages() {
        return List.of(
                StepKind.of("report-by-telephone", 2)
                        .by(CLERK)
                        .with(Move.STAIRWELLS)
                        .causing("open")
                        .does(OfficeSteps::reportsForCaller),
                StepKind.of("rename-building", 1).with("3", "5").does(OfficeSteps::renames),
                StepKind.of("announce-outage", 4)
                        .by(CLERK)
                        .with("3@0", "3@0", "5@0", "3@1")
                        .does(OfficeSteps::announces),
                StepKind.of("end-outage", 8).by(CLERK).does(OfficeSteps::endsOutage),
                StepKind.of("quit", 1)
                        .with(Person.ZHAO.code(), Person.QIAN.code())
                        .does(OfficeSteps::quits));
    }

    private static List<StepKind> api() {
        return List.of(
                StepKind.of("api-report", 2)
                        .with(Move.STAIRWELLS)
                        .causing("open")
                        .does(OfficeSteps::reportsByApi),
                StepKind.of("api-assign", 4)
                        .on(TicketState::isOpen)
                        .with(ASSIGNEES)
                        .causing("dispatch")
                        .does(move -> calls(move, "assign", Map.of("assigneeId", assignee(move), "note", "热线转办"))),
                StepKind.of("api-resolve", 2)
                        .on(TicketState::isOpen)
                        .causing("resolve")
                        .does(move -> calls(move, "resolve", Map.of("note", "热线回访说修好了"))),
                StepKind.of("api-read", 2)
                        .on(ticket -> true)
                        .does(move -> move.town().viewerReads("/tickets/" + move.number())));
    }

    private static StepKind clerk(String name, int weight, Predicate<TicketState> suits, String event) {
        return StepKind.of(name, weight).on(suits).by(CLERK).causing(event);
    }

    private static long assignee(Move move) {
        return move.town().staffId(Person.of(move.value()));
    }

    /** Sends a form of the reporter's conversation. */
    private static boolean submits(Move move, String action, String... fields) throws Exception {
        return move.town()
                .submits(move.actor(), "/inbox/residents/" + move.ticket().reporterId() + "/" + action, fields);
    }

    private static boolean calls(Move move, String action, Map<String, Object> body) throws Exception {
        return move.town().callsApi("/tickets/" + move.number() + "/" + action, body);
    }

    private static boolean merges(Move move) throws Exception {
        TicketState other = move.labelled().get(move.value());
        return other != null && move.submits("merge", "other=" + other.number(), "sure=true");
    }

    private static boolean notes(Move move) throws Exception {
        Person reporter = move.ticket().reporter();
        return reporter != null
                && !move.town().isGone(reporter)
                && submits(move, "contact", "name=" + reporter.fullName, "phone=" + reporter.phone())
                && move.submits("note", "note=" + reporter.fullName + PRIVATE_WORDS);
    }

    private static boolean reportsForCaller(Move move) throws Exception {
        return move.town()
                .submits(
                        move.actor(),
                        "/inbox/report",
                        "name=吴奶奶",
                        "phone=" + CALLER_PHONE,
                        "category=facilities",
                        "words=单元门关不上",
                        "place=" + move.stairwell(),
                        "compound=幸福里");
    }

    private static boolean reportsByApi(Move move) throws Exception {
        return move.town()
                .callsApi(
                        "/tickets",
                        Map.of(
                                "description",
                                "单元门关不上",
                                "category",
                                "facilities",
                                "place",
                                "幸福里" + move.stairwell(),
                                "reporter",
                                Map.of("name", "吴奶奶", "phone", CALLER_PHONE)));
    }

    private static boolean renames(Move move) throws Exception {
        Town town = move.town();
        String former = town.building(move.value());
        String name = former.startsWith("4") ? move.value() + "号楼" : "4" + former;
        String path = "/inbox/directory/places/" + town.records().placeId(former) + "/rename";
        boolean renamed = town.submits(null, path, "name=" + name);
        if (renamed) {
            town.renames(move.value(), name);
            // A job that is due at once tells people of the new name.
            town.passes(Duration.ZERO);
        }
        return renamed;
    }

    /** The value is the building and the days until the start. */
    private static boolean announces(Move move) throws Exception {
        Town town = move.town();
        LocalDateTime start =
                town.now().minusMinutes(30).plusDays(Long.parseLong(move.value().substring(2)));
        int earlier = town.records().outages().size();
        return town.submits(
                move.actor(),
                "/inbox/outages",
                "utility=water",
                "places=" + town.records().placeId(town.building(move.value().substring(0, 1))),
                "startDay=" + start.toLocalDate(),
                "start=" + start.toLocalTime(),
                "endDay=" + start.toLocalDate().plusDays(2 + earlier),
                "end=18:00");
    }

    private static boolean endsOutage(Move move) throws Exception {
        Town town = move.town();
        Optional<Records.Outage> running = town.records().outages().stream()
                .filter(outage -> outage.start().isBefore(town.now()))
                .findFirst();
        return running.isPresent()
                && town.submits(move.actor(), "/inbox/outages/" + running.get().id() + "/restore");
    }

    private static boolean quits(Move move) throws Exception {
        Town town = move.town();
        Person person = Person.of(move.value());
        if (town.isGone(person) || !town.submits(null, "/inbox/staff/" + town.staffId(person) + "/left")) {
            return false;
        }
        town.loses(person);
        return true;
    }
}
