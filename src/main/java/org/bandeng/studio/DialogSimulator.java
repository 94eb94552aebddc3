package org.bandeng.studio;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.EngineResult;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PushRights;
import org.bandeng.dialog.ReplyComposer;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.HomeAddress;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.publishing.DialogRelease;
import org.jspecify.annotations.Nullable;

/** Simulates a conversation without a server. Scripts, language understanding and places are real; tickets are in memory. */
final class DialogSimulator {

    static final String COMMUNITY = "幸福里社区";

    /** The idle times after which the bot first reminds the resident and then pauses the dialog. */
    private static final Duration REMIND_AFTER = Duration.ofMinutes(30);

    private static final Duration PAUSE_AFTER = Duration.ofHours(12);

    private static final Set<Class<? extends DialogAction>> QUERIES = Set.of(
            DialogAction.KeepWords.class,
            DialogAction.FindTickets.class,
            DialogAction.FindTicket.class,
            DialogAction.FindSimilar.class,
            DialogAction.FindAnswer.class);

    private final OfflineConversation conversation;
    private final SimulatedTickets tickets;
    private final Coverage coverage;
    private final ReplyComposer composer;
    private final @Nullable HomeAddress homeAddress;
    private final List<Candidate> offered;
    private LocalDateTime now;
    private boolean reminded;

    /**
     * Creates a simulator for one conversation.
     *
     * @param dialog the name of the script under test
     * @param home the resident's address in their own words; empty if unknown
     * @param outcome overrides for the faked action results, by variable name
     * @param offered the resident's tickets
     */
    DialogSimulator(
            DialogRelease release,
            PlaceDirectory directory,
            Coverage coverage,
            String dialog,
            String home,
            Map<String, String> outcome,
            List<Candidate> offered,
            LocalDateTime now) {
        this.conversation = new OfflineConversation(release, directory, COMMUNITY);
        this.tickets = new SimulatedTickets(release, directory, dialog, outcome, offered);
        this.coverage = coverage;
        this.composer = new ReplyComposer(release.notices(), PushRights.ANY_TIME);
        this.offered = List.copyOf(offered);
        this.now = now;
        List<Place> places = release.placeIn(home, directory).places();
        this.homeAddress = places.size() == 1
                ? HomeAddress.at(places.get(0).id(), "", directory).orElse(null)
                : null;
    }

    /**
     * The result of one turn.
     *
     * @param actions the actions performed, except queries and opening a ticket
     * @param opened the ticket that was opened, or null
     */
    record SimulatedTurn(
            List<String> replies,
            List<String> actions,
            DialogAction.@Nullable OpenTicket opened,
            List<String> steps,
            List<EngineResult.Note> notes) {}

    /** All that a conversation can be reset to. */
    record Snapshot(StoredConversation conversation, SimulatedTickets.State tickets) {}

    /** Gives the office what a story says that it has. */
    void setOffice(Story.Office office) {
        conversation.setOffice(office, now);
    }

    ConversationState state() {
        return conversation.state().dialogState();
    }

    Snapshot snapshot() {
        return new Snapshot(conversation.state(), tickets.state());
    }

    void restore(Snapshot earlier) {
        conversation.setState(earlier.conversation());
        tickets.setState(earlier.tickets());
    }

    List<Candidate> offered() {
        return offered;
    }

    MessageReader reader() {
        return conversation.reader(homeAddress, now);
    }

    /** Simulates a text message from the resident. */
    SimulatedTurn say(String words) {
        SimulatedTurn turn = play(List.of(around -> conversation.say(words, "", around)));
        tickets.hear(words);
        return turn;
    }

    /** Advances the time without a message. */
    SimulatedTurn silence(Duration after) {
        now = now.plus(after);
        List<Function<OfflineConversation.Surroundings, TurnResult>> turns = new ArrayList<>();
        if (after.compareTo(REMIND_AFTER) >= 0 && !reminded) {
            turns.add(around -> conversation.handle(new Input.Silence(false), around));
        }
        boolean before = reminded;
        if (after.compareTo(PAUSE_AFTER) >= 0) {
            turns.add(around -> conversation.handle(new Input.Silence(true), around));
        }
        SimulatedTurn turned = play(turns);
        reminded = before || after.compareTo(REMIND_AFTER) >= 0;
        return turned;
    }

    SimulatedTurn handle(Input input) {
        if (input instanceof Input.Event event) {
            tickets.beginWith(event, now);
        }
        return play(List.of(around -> conversation.handle(input, around)));
    }

    private SimulatedTurn play(List<Function<OfflineConversation.Surroundings, TurnResult>> turns) {
        reminded = false;
        tickets.beginTurn();
        List<String> replies = new ArrayList<>();
        List<DialogAction> done = new ArrayList<>();
        List<String> steps = new ArrayList<>();
        List<EngineResult.Note> notes = new ArrayList<>();
        for (Function<OfflineConversation.Surroundings, TurnResult> turn : turns) {
            replies.addAll(turn.apply(new OfflineConversation.Surroundings(
                            now,
                            homeAddress,
                            tickets.at(now),
                            tickets.state().withStaff(),
                            action -> {
                                done.add(action);
                                return tickets.outcome(action, now);
                            },
                            result -> {
                                steps.addAll(result.steps());
                                notes.addAll(result.notes());
                            }))
                    .without(ReplyPart.Kind.LINKS)
                    .composedBy(composer)
                    .replies());
        }
        coverage.recordSteps(steps);
        return new SimulatedTurn(
                replies,
                done.stream()
                        .filter(action ->
                                !QUERIES.contains(action.getClass()) && !(action instanceof DialogAction.OpenTicket))
                        .map(DialogSimulator::name)
                        .toList(),
                done.stream()
                        .filter(DialogAction.OpenTicket.class::isInstance)
                        .map(DialogAction.OpenTicket.class::cast)
                        .reduce((earlier, later) -> later)
                        .orElse(null),
                steps,
                notes);
    }

    private static String name(DialogAction action) {
        String name = action.getClass().getSimpleName();
        if (action instanceof DialogAction.Rate rate) {
            return name + " " + rate.score();
        }
        if (action instanceof DialogAction.Work work) {
            return "%s %s %s".formatted(name, work.command(), work.note()).strip();
        }
        if (action instanceof DialogAction.Remark remark) {
            return (name + " " + remark.words()).strip();
        }
        return name;
    }
}
