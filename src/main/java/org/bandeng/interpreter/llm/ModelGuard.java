package org.bandeng.interpreter.llm;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Step;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import org.bandeng.nlu.MatterKind;
import org.bandeng.nlu.TextAnalyses;

/** Decides which messages no language model gets, neither to interpret nor to answer. */
public final class ModelGuard {

    private ModelGuard() {}

    /** Returns whether a message stays on the server, whatever it means. */
    public static boolean withholds(Situation situation, Message message) {
        return isAboutDanger(situation, message) || isPrivate(situation);
    }

    /** Returns whether a message stays on the server because one of its commands starts or follows up a sensitive matter. */
    public static boolean withholds(Situation situation, List<Command> commands) {
        return commands.stream()
                .flatMap(command -> situation.scripts().named(scriptOf(command)).stream())
                .anyMatch(ModelGuard::isSensitive);
    }

    /** The same for a decision. Its question about danger must not wait for a model's answer. */
    public static boolean withholds(Situation situation, Decision decision) {
        return withholds(situation, decision.commands()) || decision.asks(Confirmation.Kind.DANGER);
    }

    /** Returns whether the words of an earlier message stay on the server, as they would if they were sent now. */
    static boolean withholdsEarlier(Situation situation, Message present, String words) {
        Message earlier = Message.read(present.reader(), words, "", situation.scripts(), situation.dialog());
        return withholds(situation, earlier)
                || LearnedInterpreter.shipped().read(situation, earlier).stream()
                        .limit(1)
                        .anyMatch(best -> withholds(situation, best.commands()));
    }

    /** Returns whether a script's reports are confidential, or may be emergencies. */
    public static boolean isSensitive(Script script) {
        return script.head().confidential()
                || script.head().events().contains("emergency")
                || script.steps().stream()
                        .anyMatch(step -> (step instanceof Step.OpenTicket open && open.urgent())
                                || (step instanceof Step.GoTo next
                                        && next.dialog().equals("emergency")));
    }

    /** Returns the sender's tickets that a model does not converse about: emergencies, confidential ones and private matters. */
    public static Stream<KnownTicket> sensitiveTickets(Situation situation) {
        return situation.reported().stream()
                .filter(ticket -> ticket.urgent()
                        || situation.isScript(ticket.script(), ModelGuard::isSensitive)
                        || accusesHousehold(ticket)
                        || (!ticket.withCompany()
                                && MatterKind.of(ticket.words(), new TextAnalyses())
                                        .isPrivate()));
    }

    /** The category is left out, because noise in the square accuses no household. */
    private static boolean accusesHousehold(KnownTicket ticket) {
        return ticket.script().equals("neighbour-dispute")
                || NeighbourComplaint.in("", ticket.words()).isPresent();
    }

    /** Returns whether a confidential script is unfinished. A paused one counts, because its answer may come late. */
    public static boolean hasConfidentialDialog(ConversationState state, Scripts scripts) {
        return Stream.concat(state.stack().stream(), state.paused().stream().flatMap(draft -> draft.stack().stream()))
                .flatMap(frame -> scripts.named(frame.dialog()).stream())
                .anyMatch(script -> script.head().confidential());
    }

    /** A model that is never asked near a danger can neither delay, suppress nor lower an alarm. */
    private static boolean isAboutDanger(Situation situation, Message message) {
        return situation.emergency() != null
                || situation.confirmation(Confirmation.Kind.DANGER).isPresent()
                || !message.alarm().isEmpty()
                || message.analyses().dangerSign(message.text()).isPresent();
    }

    /** Returns whether the sender may be writing in confidence. That includes free text that a feature waits for. */
    public static boolean isPrivate(Situation situation) {
        return situation.sender().staff()
                || situation.sender().withStaff()
                || situation.askingScript().filter(ModelGuard::isSensitive).isPresent()
                || hasConfidentialDialog(situation.dialog(), situation.scripts())
                || situation
                        .featureQuestions()
                        .anyMatch(asked -> asked.question().takesText());
    }

    private static String scriptOf(Command command) {
        if (command instanceof DialogCommand.Start start) {
            return start.script();
        }
        return command instanceof FollowUpCommand about ? about.ticket().script() : "";
    }
}
