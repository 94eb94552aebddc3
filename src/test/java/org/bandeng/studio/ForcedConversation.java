package org.bandeng.studio;

import static org.bandeng.interpreter.ForcedReadings.READER;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.bandeng.conversation.Plan;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.PushRights;
import org.bandeng.dialog.ReplyComposer;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.publishing.DialogRelease;
import reactor.core.publisher.Mono;

/** A conversation without a database, which can carry out every reading of a message in turn. */
final class ForcedConversation {

    final List<DialogAction> done = new ArrayList<>();
    final OfflineConversation offline;
    final SimulatedTickets tickets;

    /** Describes the reading that is being tried. */
    String reading = "";

    private final ReplyComposer composer;

    ForcedConversation(DialogRelease release, Map<String, String> outcomes) {
        this.offline = new OfflineConversation(release, READER.directory(), DialogSimulator.COMMUNITY);
        this.tickets = new SimulatedTickets(release, READER.directory(), "", outcomes, List.of());
        this.composer = new ReplyComposer(release.notices(), PushRights.ANY_TIME);
    }

    void inEachReading(String text, Consumer<TurnResult> check) {
        List<Interpretation> readings = new ArrayList<>();
        reading = text;
        // An exact command has only this reading.
        thenUndo(() -> check.accept(say(text, forced -> {
            // Readings that lead to the same decisions get the same reply.
            Set<List<Decision>> seen = new HashSet<>();
            forced.readings().stream()
                    .filter(each -> seen.add(Plan.of(forced.situation(), forced.message(), List.of(each))
                            .decisions()))
                    .forEach(readings::add);
            return readings.remove(0);
        })));
        for (Interpretation each : readings) {
            reading = each.labels() + " with " + each.probability();
            thenUndo(() -> check.accept(say(text, forced -> each)));
        }
    }

    void thenUndo(Runnable turns) {
        StoredConversation state = offline.state();
        SimulatedTickets.State ticket = tickets.state();
        turns.run();
        offline.setState(state);
        tickets.setState(ticket);
    }

    TurnResult say(String text) {
        return answered(text, offline.say(text, "", nextTurn()));
    }

    TurnResult say(String text, Function<ForcedReadings, Interpretation> model) {
        return answered(
                text,
                offline.say(
                        text,
                        "",
                        nextTurn(),
                        (learned, situation, message, context, mayAskOutside) ->
                                Mono.just(List.of(model.apply(new ForcedReadings(situation, message))))));
    }

    OfflineConversation.Surroundings nextTurn() {
        done.clear();
        tickets.beginTurn();
        return new OfflineConversation.Surroundings(
                READER.now(),
                null,
                tickets.at(READER.now()),
                tickets.state().withStaff(),
                action -> {
                    done.add(action);
                    return tickets.outcome(action, READER.now());
                },
                result -> {});
    }

    List<DialogAction.OpenTicket> opened() {
        return done.stream()
                .filter(DialogAction.OpenTicket.class::isInstance)
                .map(DialogAction.OpenTicket.class::cast)
                .toList();
    }

    private TurnResult answered(String text, TurnResult result) {
        tickets.hear(text);
        return result.composedBy(composer);
    }
}
