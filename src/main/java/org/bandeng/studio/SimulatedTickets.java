package org.bandeng.studio;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lombok.With;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.conversation.emergency.EmergencyCards;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.nlu.place.PlaceReader;
import org.bandeng.nlu.privacy.ParkingReader;
import org.bandeng.publishing.DialogRelease;
import org.jspecify.annotations.Nullable;

/** Keeps the ticket of a story in memory, and fakes the outcomes of actions. */
final class SimulatedTickets {

    /** The number of the first ticket of each turn. A later ticket replaces the one before it. */
    static final String NUMBER = "1013";

    private static final String OFFICE = "幸福里物业服务中心";

    private final DialogRelease release;
    private final PlaceDirectory directory;
    private final Map<String, String> overrides;
    private final List<Candidate> offered;
    private final String dialog;
    private int openedInTurn;
    private State state = new State(null, Map.of(), LocalDateTime.MIN, false);

    /**
     * What has happened outside the conversation.
     *
     * @param variables the ticket's variables that differ from the defaults
     * @param toldAt when the resident last heard of it
     */
    record State(
            @With @Nullable KnownTicket ticket,
            Map<String, String> variables,
            @With LocalDateTime toldAt,
            @With boolean withStaff) {}

    /**
     * Creates the tickets of one story.
     *
     * @param dialog the name of the script under test
     * @param overrides the story's own outcomes, by variable name
     * @param offered the tickets that a list shows
     */
    SimulatedTickets(
            DialogRelease release,
            PlaceDirectory directory,
            String dialog,
            Map<String, String> overrides,
            List<Candidate> offered) {
        this.release = release;
        this.directory = directory;
        this.dialog = dialog;
        this.overrides = Map.copyOf(overrides);
        this.offered = List.copyOf(offered);
    }

    State state() {
        return state;
    }

    void setState(State earlier) {
        state = earlier;
    }

    /** Only the tickets of one turn need different numbers, because one reply names them. */
    void beginTurn() {
        openedInTurn = 0;
    }

    /** Lets an open alarm take in a message that has been answered, as it does from the transcript. */
    void hear(String words) {
        KnownTicket ticket = state.ticket();
        if (ticket != null && ticket.urgent()) {
            Triage triage = ticket.triage().after(new PlaceReader(directory).withoutNames(words), new TextAnalyses());
            state = state.withTicket(ticket.withTriage(triage)
                    .withStaffOnly(EmergencyCards.of(release).isStaffOnly(triage)));
        }
    }

    List<KnownTicket> at(LocalDateTime now) {
        KnownTicket ticket = state.ticket();
        return ticket == null ? List.of() : List.of(ticket.withTold(Duration.between(state.toldAt(), now)));
    }

    /** Takes the ticket of the event that a story begins with, so that its later messages can be about it. */
    void beginWith(Input.Event event, LocalDateTime now) {
        Map<String, String> known = event.known();
        if (!known.containsKey("ticket.number") || event.name().equals("work")) {
            return;
        }
        String title = known.getOrDefault("ticket.title", "");
        String script = release.scripts().ticketScripts().stream()
                .filter(each -> each.title().equals(title))
                .map(Script::name)
                .findFirst()
                .orElse("");
        boolean finished = event.name().equals("survey")
                || List.of("resolved", "closed").contains(known.getOrDefault("ticket.status", ""));
        KnownTicket ticket = new KnownTicket(
                known.get("ticket.number"),
                script,
                title,
                title,
                "",
                null,
                KnownTicket.Relation.OWN,
                finished ? KnownTicket.Status.RESOLVED : KnownTicket.Status.DISPATCHED,
                Duration.ZERO,
                Duration.ZERO,
                null,
                false,
                false,
                0,
                KnownTicket.Visit.NONE,
                false,
                Triage.NONE,
                false,
                false,
                false,
                KnownTicket.LastWord.OURS,
                false);
        state = new State(ticket, known, now, false);
    }

    Input.Outcome outcome(DialogAction action, LocalDateTime now) {
        apply(action, now);
        Map<String, String> values = new HashMap<>();
        if (action instanceof DialogAction.FindSimilar) {
            values.putAll(Map.of("similar.number", "", "similar.line", ""));
        } else if (action instanceof DialogAction.FindAnswer find) {
            values.putAll(
                    release.answerVariables(find.question(), release.variables(DialogSimulator.COMMUNITY, null, now)));
        } else if (action instanceof DialogAction.Work) {
            values.putAll(Map.of("done", "true", "lacks", ""));
        }
        if (returnsTicket(action)) {
            values.putAll(variables());
            values.putAll(succeeded(action));
        }
        values.putAll(overrides);

        boolean lists = action instanceof DialogAction.FindTickets
                || (action instanceof DialogAction.Work work && work.command().equals("list"));
        return new Input.Outcome(values, lists ? offered : List.of());
    }

    private boolean returnsTicket(DialogAction action) {
        return action instanceof DialogAction.OpenTicket
                || action instanceof DialogAction.Join
                || action instanceof DialogAction.FindTicket
                || action instanceof DialogAction.Work
                || action instanceof DialogAction.Complain
                || !succeeded(action).isEmpty();
    }

    private Map<String, String> succeeded(DialogAction action) {
        KnownTicket ticket = state.ticket();
        if (action instanceof DialogAction.LowerAlarm) {
            return Map.of("changed", String.valueOf(ticket != null && !ticket.urgent()));
        }
        if (action instanceof DialogAction.Prioritize
                || action instanceof DialogAction.RaiseAlarm
                || action instanceof DialogAction.ReplaceCategory
                || action instanceof DialogAction.NoteParking
                || action instanceof DialogAction.Recategorize) {
            return Map.of("changed", "true");
        }
        return action instanceof DialogAction.Restore ? Map.of("restored", "true") : Map.of();
    }

    private void apply(DialogAction action, LocalDateTime now) {
        KnownTicket ticket = state.ticket();
        if (action instanceof DialogAction.OpenTicket open) {
            open(open, now);
        } else if (action instanceof DialogAction.HandOver || action instanceof DialogAction.HandBack) {
            state = state.withWithStaff(action instanceof DialogAction.HandOver);
        } else if (ticket != null) {
            change(ticket, action);
        }
    }

    private void change(KnownTicket ticket, DialogAction action) {
        if (action instanceof DialogAction.RaiseAlarm) {
            state = state.withTicket(ticket.withUrgent(true));
        } else if (action instanceof DialogAction.LowerAlarm) {
            state = state.withTicket(ticket.withUrgent(ticket.staffOnly()));
        } else if (action instanceof DialogAction.Prioritize) {
            state = state.withTicket(ticket.withToday(true));
        } else if (action instanceof DialogAction.Withdraw) {
            state = state.withTicket(ticket.withStatus(KnownTicket.Status.WITHDRAWN));
        } else if (action instanceof DialogAction.Restore) {
            state = state.withTicket(ticket.withStatus(KnownTicket.Status.DISPATCHED));
        }
    }

    private void open(DialogAction.OpenTicket open, LocalDateTime now) {
        PlaceId place = open.place().isEmpty() ? null : new PlaceId(Long.parseLong(open.place()));
        String number = String.valueOf(Integer.parseInt(NUMBER) + openedInTurn++);
        KnownTicket ticket = new KnownTicket(
                number,
                open.category(),
                open.title(),
                open.words(),
                open.placeText(),
                place,
                KnownTicket.Relation.OWN,
                KnownTicket.Status.DISPATCHED,
                Duration.ZERO,
                Duration.ZERO,
                null,
                false,
                false,
                0,
                KnownTicket.Visit.NONE,
                open.urgent(),
                open.urgent()
                        ? Triage.of(new PlaceReader(directory).withoutNames(open.words()), new TextAnalyses())
                        : Triage.NONE,
                false,
                open.today(),
                false,
                KnownTicket.LastWord.THEIRS,
                false);
        Map<String, String> variables = Map.of(
                "ticket.office",
                place == null
                        ? "社区服务中心"
                        : directory.place(place).map(Place::office).orElse(""),
                "ticket.title",
                open.title(),
                "ticket.place",
                open.placeText(),
                "ticket.number",
                number,
                "ticket.fresh",
                "true",
                "ticket.today",
                String.valueOf(open.today() && !open.urgent()));
        Map<String, String> all = new HashMap<>(variables);
        String words = new PlaceReader(directory).withoutNames(open.summary());
        all.put("ticket.category", open.category());
        release.scripts()
                .named(open.category())
                .ifPresent(script ->
                        all.put("ticket.subject", script.head().subjects().firstIn(words)));
        ParkingReader.read(open.summary() + " " + open.placeText())
                .fields()
                .forEach(field -> all.put("ticket." + field.getKey(), field.getValue()));
        state = new State(ticket, all, now, state.withStaff());
    }

    private Map<String, String> variables() {
        Map<String, String> values = new HashMap<>(Map.of(
                "ticket.number",
                NUMBER,
                "ticket.office",
                OFFICE,
                "ticket.title",
                release.scripts().named(dialog).map(Script::title).orElse(""),
                "ticket.status",
                "dispatched",
                "ticket.due",
                "明天12:00",
                "ticket.done",
                "后天12:00",
                "ticket.told",
                "true",
                "ticket.line",
                "编号 " + NUMBER));
        values.putAll(state.variables());
        return values;
    }
}
