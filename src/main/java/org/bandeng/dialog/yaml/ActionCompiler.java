package org.bandeng.dialog.yaml;

import java.util.function.BiConsumer;
import org.bandeng.dialog.Step;
import org.bandeng.dialog.Template;
import org.bandeng.yaml.YamlMap;

/** Compiles the steps that act on tickets and residents, such as {@code ticket} and {@code work}. */
final class ActionCompiler {

    private final String dialog;
    private final String title;
    private final ScriptScope scope;

    /** Appends a step, with the place in the file that it comes from. */
    private final BiConsumer<YamlMap, Step> program;

    ActionCompiler(String dialog, String title, ScriptScope scope, BiConsumer<YamlMap, Step> program) {
        this.dialog = dialog;
        this.title = title;
        this.scope = scope;
        this.program = program;
    }

    void ticket(YamlMap map) {
        String command = map.text("ticket");
        if (command.equals("open")) {
            program.accept(
                    map,
                    new Step.OpenTicket(
                            dialog, title, scope.template(map, "summary"), scope.placeSlot(), map.flag("urgent")));
            scope.addSource("ticket");
            return;
        }
        if (command.equals("locate")) {
            locate(map);
            return;
        }
        if (map.has("summary")) {
            map.problemAt("summary", "only \"ticket: open\" has a \"summary\"; use \"note\"");
        }
        String slot = map.has("number") ? scope.declaredSlot(map, "number") : "";
        Step.Action action = switch (command) {
            case "urge" -> Step.Action.URGE;
            case "reopen" -> Step.Action.REOPEN;
            case "withdraw" -> Step.Action.WITHDRAW;
            case "find" -> Step.Action.FIND_TICKETS;
            default -> Step.Action.ADD_TO_TICKET;
        };
        if (slot.isEmpty() && action != Step.Action.FIND_TICKETS) {
            scope.requireTicket(map, "ticket");
        }
        program.accept(map, new Step.Perform(action, slot, scope.noteOf(map)));
        scope.addSource("ticket");
        scope.addSource("ticket: " + command);
    }

    private void locate(YamlMap map) {
        if (!scope.hasPlace()) {
            map.problem("ask for a place before \"ticket: locate\"");
        }
        scope.requireTicket(map, "ticket");
        perform(map, Step.Action.LOCATE_TICKET, scope.placeSlot(), "ticket");
    }

    void work(YamlMap map) {
        String command = map.text("work");
        String slot = map.has("number") ? scope.declaredSlot(map, "number") : "";
        if (slot.isEmpty() && !command.equals("list")) {
            scope.requireTicket(map, "work");
        }
        if (command.equals("hand-over") != map.has("to")) {
            map.problemAt("work", "\"to\" says who is to have it, and belongs to \"work: hand-over\"");
        }
        if (Grammar.ACTIONS_REQUIRING_NOTE.contains(command) && !map.has("note")) {
            map.problemAt("work", "\"work: %s\" needs a \"note\": somebody else gets to read why".formatted(command));
        }
        Template to = map.has("to") ? scope.template(map, "to") : new Template("");
        program.accept(map, new Step.Work(command, slot, scope.noteOf(map), to, days(map, command)));
        scope.addSource("work");
        scope.addSource(command.equals("list") ? "ticket: find" : "ticket");
    }

    private String days(YamlMap map, String command) {
        if (command.startsWith("wait-") != map.has("days")) {
            map.problemAt("work", "\"days\" says how long it waits, and belongs to \"work: wait-…\"");
        }
        if (!map.has("days")) {
            return "";
        }
        String slot = scope.slotOfType(map, "days", "number");
        if (scope.isOptional(slot)) {
            map.problemAt("days", "\"%s\" is optional; how long it waits must be said".formatted(slot));
        }
        return slot;
    }

    /** Adds an action whose slot must have the given type. */
    void performWith(YamlMap map, Step.Action action, String command, String kind) {
        perform(map, action, scope.slotOfType(map, command, kind), command);
    }

    void perform(YamlMap map, Step.Action action, String slot, String command) {
        program.accept(map, new Step.Perform(action, slot, new Template("")));
        scope.addSource(command);
    }
}
