package org.bandeng.dialog.check;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Variables;

/** Runs dialog turns and gives each dialog action a random outcome. */
public final class RandomDialogEnvironment {

    public static final Candidate HOME = new Candidate("7", "幸福里3号楼2单元501");

    /** Inputs that answer most questions. */
    public static final List<Input> ANSWERS = List.of(
            Input.Words.of("1"),
            Input.Words.of("2"),
            Input.Words.of("3"),
            Input.Words.of("5"),
            Input.Words.of("是"),
            Input.Words.of("不是"),
            Input.Words.of("没有"),
            Input.Words.of("不知道"),
            Input.Words.of("13812345678"),
            Input.Words.of("三天"),
            new Input.Picture("7"));

    private static final List<String> EVENTS = List.of(
            "subscribe", "scanned", "voice", "unsupported", "survey", "follow-up", "which-ticket", "with-staff");

    private final Scripts scripts;
    private final EnvironmentModel environment;

    public RandomDialogEnvironment(Scripts scripts) {
        this.scripts = scripts;
        this.environment = new EnvironmentModel(new BranchingVariables(scripts.all()));
    }

    /** The result of a turn after its actions were executed. */
    public record Turned(ConversationState state, List<String> replies) {}

    public Turned turn(ConversationState state, Input input, Variables variables, SplittableRandom chance) {
        DialogInvariants.Turned turned =
                DialogInvariants.turn(scripts, state, input, variables, action -> fate(action, chance));
        return new Turned(turned.state(), turned.replies());
    }

    private Input.Outcome fate(DialogAction action, SplittableRandom chance) {
        List<Input.Outcome> outcomes = environment.outcomes(action);
        return outcomes.get(chance.nextInt(outcomes.size()));
    }

    /** Describes the invariant that the turn violates, or returns an empty string. */
    public static String brokenBy(Turned turned, Input input) {
        return DialogInvariants.brokenBy(
                new DialogInvariants.Turned(turned.state(), turned.replies(), List.of()), input);
    }

    /** Describes the invariant that the state violates, or returns an empty string. */
    public String brokenIn(ConversationState state, Variables variables) {
        return DialogInvariants.brokenIn(
                scripts,
                state,
                variables,
                action -> environment.outcomes(action).get(0));
    }

    /** Returns a random event with the variables that it needs. */
    public static Input.Event event(SplittableRandom chance, Input.Words words) {
        String name = EVENTS.get(chance.nextInt(EVENTS.size()));
        Map<String, String> known = switch (name) {
            case "survey" -> Map.of("ticket.number", "1010", "score", String.valueOf(1 + chance.nextInt(5)));
            case "follow-up" -> Map.of("ticket.number", "1010", "ticket.status", "dispatched", "reply", "urge");
            case "which-ticket" -> Map.of("reply", "done");
            case "voice" -> Map.of("inside", String.valueOf(chance.nextBoolean()));
            default -> Map.of();
        };
        List<Candidate> offered = name.equals("which-ticket")
                ? List.of(new Candidate("1010", "编号 1010 照明报修"), new Candidate("1029", "编号 1029 停车问题"))
                : List.of();
        return new Input.Event(name, words, known, offered);
    }
}
