package org.bandeng.dialog.yaml;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.dialog.Expression;
import org.bandeng.dialog.FormerVariables;
import org.bandeng.dialog.Prompt;
import org.bandeng.dialog.Template;
import org.bandeng.dialog.ValueType;
import org.bandeng.dialog.Variable;
import org.bandeng.dialog.slot.ChoiceSlot;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.dialog.slot.SlotType;
import org.bandeng.yaml.ClosestName;
import org.bandeng.yaml.YamlMap;
import org.jspecify.annotations.Nullable;

/** The slots and variables that are known at the step being compiled. Checks texts and expressions against them. */
final class ScriptScope {

    private static final String NAME = "[a-z][a-z0-9_]{0,30}";

    /** Events that come with a ticket. */
    private static final Set<String> ABOUT_A_TICKET = Set.of(
            "follow-up",
            "survey",
            "ticket-number",
            "ticket-question",
            "emergency-reply",
            "called-off",
            "english",
            "work");

    /** Matches a variable compared with a string literal, in either order. */
    private static final Pattern COMPARED = Pattern.compile(
            "([a-z][a-z0-9_.]*)\\s*[!=]=\\s*[\"']([^\"']*)[\"']|[\"']([^\"']*)[\"']\\s*[!=]=\\s*([a-z][a-z0-9_.]*)");

    private final @Nullable Set<String> events;
    private final Map<String, ValueType> slots = new LinkedHashMap<>();
    private final Set<String> optionalSlots = new LinkedHashSet<>();
    private final Map<String, SlotType> kinds = new LinkedHashMap<>();
    private final Set<String> variableSources = new LinkedHashSet<>();
    private String placeSlot = "place";

    /**
     * Starts without slots.
     *
     * @param events the events that start the script; null for a sub-dialog, which receives its caller's variables
     */
    ScriptScope(@Nullable Set<String> events) {
        this.events = events;
        if (events != null && events.contains("english")) {
            // The program has taken these steps before that script begins.
            variableSources.addAll(Set.of("rate", "ticket: reopen"));
        }
    }

    /** Makes the variables known that a step gives, by the name in {@link Variable#from()}. */
    void addSource(String step) {
        variableSources.add(step);
    }

    /** Declares a slot that no question of this script fills. */
    void declare(String slot, ValueType type) {
        slots.put(slot, type);
    }

    /** Declares the slot of a step that cannot be read, if its name is possible and new. */
    void assumeText(String slot) {
        if (slot.matches(NAME)) {
            slots.putIfAbsent(slot, ValueType.TEXT);
        }
    }

    void markOptional(String slot) {
        optionalSlots.add(slot);
    }

    boolean isOptional(String slot) {
        return optionalSlots.contains(slot);
    }

    void markPlace(String slot) {
        placeSlot = slot;
    }

    String placeSlot() {
        return placeSlot;
    }

    boolean hasPlace() {
        return kinds.containsKey(placeSlot);
    }

    String newSlot(YamlMap map, String key) {
        String slot = map.text(key);
        if (!slot.isEmpty() && !slot.matches(NAME)) {
            map.problemAt(
                    key, "\"%s\" cannot be a name; use small letters, digits and _, such as \"lamp\"".formatted(slot));
        }
        if (Variable.of(slot).isPresent() && FormerSyntax.isReserved(slot)) {
            map.problemAt(
                    key,
                    "\"%s\" is reserved; choose another name (reserved: %s)"
                            .formatted(
                                    slot,
                                    Variable.all().keySet().stream()
                                            .filter(each -> !each.contains(".") && FormerSyntax.isReserved(each))
                                            .sorted()
                                            .collect(Collectors.joining(", "))));
        }
        return slot;
    }

    /** Declares a slot. Two branches may ask for the same slot, but only with the same type. */
    void declareSlot(YamlMap map, String slot, SlotType slotType) {
        SlotType before = kinds.put(slot, slotType);
        // One branch may hear a place that another asks for if needed.
        boolean samePlace =
                before instanceof PlaceSlot one && slotType instanceof PlaceSlot other && one.home() == other.home();
        if (before != null && !before.equals(slotType) && !samePlace) {
            map.problemAt(
                    map.firstKey(),
                    "\"%s\" is asked for before, for another kind of answer; choose another name".formatted(slot));
        }
        slots.put(slot, slotType.type());
    }

    String slotOr(YamlMap map, String key, String otherwise) {
        return map.has(key) ? declaredSlot(map, key) : otherwise;
    }

    String declaredSlot(YamlMap map, String key) {
        String slot = map.text(key);
        if (!slot.isEmpty()) {
            checkName(map, key, slot);
        }
        return slot;
    }

    String slotOfType(YamlMap map, String command, String kind) {
        String slot = declaredSlot(map, command);
        SlotType asked = kinds.get(slot);
        if (asked == null ? Variable.of(slot).isPresent() : !asked.name().equals(kind)) {
            map.problemAt(
                    command, "\"%s\" needs the answer to an \"ask\" with \"accept: %s\"".formatted(command, kind));
        }
        return slot;
    }

    void requireTicket(YamlMap map, String key) {
        if (!isAvailable(Variable.of("ticket.number").orElseThrow())) {
            map.problemAt(
                    key,
                    "there is no ticket yet at this step; open or find one before it, or say which with \"number\"");
        }
    }

    Prompt prompt(YamlMap map, String key) {
        List<Template> variants = map.texts(key).stream()
                .map(text -> checkedTemplate(map, key, text))
                .toList();
        return variants.isEmpty() ? Prompt.of("") : new Prompt(variants);
    }

    Template template(YamlMap map, String key) {
        return checkedTemplate(map, key, map.text(key));
    }

    Template noteOf(YamlMap map) {
        return map.has("note") ? template(map, "note") : new Template("");
    }

    Template checkedTemplate(YamlMap map, String key, String text) {
        Template template = FormerSyntax.template(text, slots.keySet());
        template.names().forEach(name -> checkName(map, key, name));
        if (text.replaceAll("\\{[^{}\\s]+}", "").matches("(?s).*[{}｛｝].*")) {
            map.problemAt(key, "a blank stands in plain brackets, such as {ticket.number}; mend the brackets here");
        }
        return template;
    }

    Optional<Expression> expression(YamlMap map, String key) {
        String source = FormerSyntax.expression(map.text(key), slots.keySet());
        if (source.isEmpty()) {
            return Optional.empty();
        }
        try {
            Expression expression = ExpressionCompiler.compile(source, slots);
            expression.names().forEach(name -> checkName(map, key, name));
            checkCompared(map, key, source);
            return Optional.of(expression);
        } catch (ExpressionCompiler.InvalidExpressionException e) {
            map.problemWithin(key, e.offset(), e.what());
            return Optional.empty();
        }
    }

    /** Reports a comparison with a value that the variable can never have. */
    private void checkCompared(YamlMap map, String key, String source) {
        Matcher compared = COMPARED.matcher(source);
        while (compared.find()) {
            boolean nameFirst = compared.group(1) != null;
            String name = compared.group(nameFirst ? 1 : 4);
            String text = compared.group(nameFirst ? 2 : 3);
            Set<String> possible = valuesOf(name);
            if (!text.isEmpty() && !possible.isEmpty() && !possible.contains(text)) {
                map.problemWithin(
                        key,
                        compared.start(nameFirst ? 2 : 3),
                        "\"%s\" is never \"%s\"; did you mean \"%s\"? (possible: %s)"
                                .formatted(
                                        name,
                                        text,
                                        ClosestName.to(keyOf(name, text), possible),
                                        String.join(", ", possible)));
            }
        }
    }

    /** Maps an option's label to its key, because authors confuse the two. */
    private String keyOf(String slot, String text) {
        return kinds.get(slot) instanceof ChoiceSlot choice
                ? choice.options().entrySet().stream()
                        .filter(option -> option.getValue().label().equals(text))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(text)
                : text;
    }

    private Set<String> valuesOf(String name) {
        if (kinds.get(name) instanceof ChoiceSlot choice) {
            return choice.options().keySet();
        }
        return Variable.of(name)
                .filter(each -> !slots.containsKey(name))
                .map(each -> (Set<String>) new LinkedHashSet<>(each.values()))
                .orElse(Set.of());
    }

    private void checkName(YamlMap map, String key, String name) {
        if (slots.containsKey(name)) {
            return;
        }
        Optional<Variable> given = Variable.of(name);
        if (given.isEmpty()) {
            Set<String> names = new LinkedHashSet<>(slots.keySet());
            names.addAll(Variable.all().keySet());
            map.problemAt(
                    key,
                    "nothing before this step gives \"%s\"; did you mean \"%s\"?"
                            .formatted(name, ClosestName.to(name, names)));
        } else if (!isAvailable(given.get())) {
            map.problemAt(
                    key,
                    "\"%s\" is read before it can be known: it comes from \"%s\""
                            .formatted(name, given.get().from()));
        }
    }

    private boolean isAvailable(Variable variable) {
        String from = variable.from();
        if (events == null) {
            return true;
        }
        if (from.startsWith("on: ")) {
            return events.contains(from.substring(4))
                    || (from.equals("on: emergency") && events.contains("emergency-reply"))
                    || (from.equals("on: bench") && events.stream().anyMatch(FormerVariables.EVENTS::contains))
                    || (from.equals("on: scanned") && events.contains("subscribe"));
        }
        return from.equals("always")
                || variableSources.contains(from)
                || (from.equals("ticket") && events.stream().anyMatch(ABOUT_A_TICKET::contains));
    }
}
