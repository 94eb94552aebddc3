package org.bandeng.dialog.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.FormerVariables;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Variable;
import org.bandeng.dialog.Variables;

/**
 * Simulates the values that come from outside a script. Branching variables take every relevant value; the others take their
 * longest.
 */
final class EnvironmentModel {

    /** The limit on combinations of values. The report says when it is exceeded. */
    private static final int MAX_COMBINATIONS = 1_000;

    /** This variable has too many values to be tried with every combination of the others. */
    private static final String NEED = "need";

    /** Shares no factor with the numbers of values of {@code alarm} and {@code called}, so each need meets all their pairs. */
    private static final int NEED_STRIDE = 5;

    /** The number of tickets in a list of maximum length. */
    private static final int OFFERED = 6;

    /** Variables derived from the resident's messages rather than from outside. */
    private static final List<String> FROM_MESSAGE = List.of("request", "note", "located", "today");

    private final BranchingVariables branching;
    private final Map<Effect, List<Input.Outcome>> outcomesByEffect = new ConcurrentHashMap<>();
    private volatile boolean complete = true;

    EnvironmentModel(BranchingVariables branching) {
        this.branching = branching;
    }

    /** Returns filler text of the given length that no script recognises. */
    static String fillerText(int length) {
        return "㐂".repeat(length);
    }

    /** Whether no combination was dropped. */
    boolean isComplete() {
        return complete;
    }

    /** Returns every relevant combination of the variables that are always available. */
    List<Variables> globalVariables() {
        List<Variable> always = Variable.all().values().stream()
                .filter(variable -> variable.from().equals("always"))
                .filter(variable -> !FROM_MESSAGE.contains(variable.name()))
                .toList();
        List<Map<String, Set<String>>> choices = new ArrayList<>();
        for (Variable variable : always) {
            choices.add(Map.of(variable.name(), branching.values(variable, fillerText(variable.longest()))));
        }
        return combined(choices).stream()
                .map(values -> new Variables(values, null))
                .toList();
    }

    /** Returns every relevant combination of the variables that a script receives at its start. */
    List<Map<String, String>> initialVariables(Script script) {
        Set<String> events = script.head().events();
        List<Map<String, Set<String>>> choices = new ArrayList<>();
        List<String> needs = List.of();
        for (Variable variable : Variable.withFormer()) {
            boolean given = script.isSubDialog()
                    ? !variable.from().equals("always")
                    : events.stream().anyMatch(event -> gives(event, variable));
            if (given && variable.name().equals(NEED)) {
                // A called script that reads the need is explored on its own.
                needs = List.copyOf(new BranchingVariables(List.of(script)).values(variable, ""));
            } else if (given) {
                choices.add(Map.of(variable.name(), branching.values(variable, fillerText(variable.longest()))));
            }
        }
        List<Map<String, String>> known = withNeeds(withOneUnknownTicket(combined(choices)), needs);
        boolean byWordsToo = !script.head().starts().isEmpty()
                || !script.head().examples().isEmpty()
                || events.contains("which-ticket");
        if (byWordsToo && !choices.isEmpty()) {
            known.add(0, Map.of());
        }
        if (events.contains("survey")) {
            known.addAll(known.stream().map(each -> with(each, "score", "1")).toList());
        }
        return known;
    }

    /** Without a ticket's number, its other variables mean nothing, so one combination of them is enough. */
    private static List<Map<String, String>> withOneUnknownTicket(List<Map<String, String>> combinations) {
        Map<Map<String, String>, Map<String, String>> distinct = new LinkedHashMap<>();
        for (Map<String, String> values : combinations) {
            Map<String, String> relevant = new HashMap<>(values);
            if ("".equals(values.get("ticket.number"))) {
                relevant.keySet().removeIf(name -> name.startsWith("ticket."));
            }
            distinct.putIfAbsent(relevant, values);
        }
        return List.copyOf(distinct.values());
    }

    /** Returns all combinations without a need, and a different sample of them with each need. */
    private static List<Map<String, String>> withNeeds(List<Map<String, String>> combinations, List<String> needs) {
        List<Map<String, String>> all = new ArrayList<>(combinations);
        for (int need = 0; need < needs.size(); need++) {
            for (int i = need % NEED_STRIDE; i < combinations.size(); i += NEED_STRIDE) {
                all.add(with(combinations.get(i), NEED, needs.get(need)));
            }
        }
        return all;
    }

    private static Map<String, String> with(Map<String, String> values, String name, String value) {
        Map<String, String> more = new HashMap<>(values);
        more.put(name, value);
        return more;
    }

    private static boolean gives(String event, Variable variable) {
        boolean ticket = variable.from().equals("ticket")
                && List.of(
                                "follow-up",
                                "survey",
                                "ticket-number",
                                "ticket-question",
                                "emergency-reply",
                                "called-off",
                                "english",
                                "work")
                        .contains(event);
        boolean reply = event.equals("which-ticket") && variable.name().equals("reply");
        boolean danger = event.equals("emergency-reply") && variable.from().equals("on: emergency");
        boolean home = event.equals("subscribe") && variable.name().equals("home");
        boolean bench = variable.from().equals("on: bench") && FormerVariables.EVENTS.contains(event);
        boolean rating = event.equals("english") && List.of("low", "reopened").contains(variable.name());
        return bench
                || rating
                || ticket
                || reply
                || danger
                || home
                || variable.from().equals("on: " + event);
    }

    /** Returns the possible outcomes of an action. */
    List<Input.Outcome> outcomes(DialogAction action) {
        if (action instanceof DialogAction.FindTickets) {
            return ticketListOutcomes();
        }
        if (action instanceof DialogAction.Work work && work.command().equals("list")) {
            return ticketListOutcomes();
        }

        boolean mayFail = action instanceof DialogAction.FindTicket || action instanceof DialogAction.Join;
        return outcomesByEffect.computeIfAbsent(new Effect(variablesSetBy(action), mayFail), this::outcomesOf);
    }

    /** What the outcomes of an action depend on. */
    private record Effect(List<String> variables, boolean mayFail) {}

    private List<Input.Outcome> outcomesOf(Effect effect) {
        List<Map<String, String>> outcomes = new ArrayList<>(combined(effect.variables().stream()
                .map(each -> Variable.of(each).orElseThrow())
                .map(variable -> Map.of(variable.name(), branching.values(variable, fillerText(variable.longest()))))
                .toList()));
        if (effect.mayFail()) {
            outcomes.add(Map.of());
        }
        return outcomes.stream()
                .filter(EnvironmentModel::isPossible)
                .map(values -> new Input.Outcome(
                        values, values.getOrDefault("topics.count", "0").equals("0") ? List.of() : offered()))
                .toList();
    }

    /** Whether at most one of these holds: the command succeeded, it lacks something, the ticket is unknown. */
    private static boolean isPossible(Map<String, String> outcome) {
        boolean done = "true".equals(outcome.get("done"));
        boolean lacks = !outcome.getOrDefault("lacks", "").isEmpty();
        boolean unknown = "".equals(outcome.get("ticket.number"));
        return Stream.of(done, lacks, unknown).filter(each -> each).count() <= 1;
    }

    private List<Input.Outcome> ticketListOutcomes() {
        List<Input.Outcome> outcomes = new ArrayList<>();
        for (String count : branching.values(Variable.of("tickets.count").orElseThrow(), "")) {
            for (String open : branching.values(Variable.of("tickets.open").orElseThrow(), "")) {
                int atMost = Math.min(Integer.parseInt(count), Integer.parseInt(open));
                Map<String, String> values = Map.of(
                        "tickets.count", count,
                        "tickets.open", String.valueOf(atMost),
                        "tickets", fillerText(Variable.MAX_LIST_LENGTH));
                outcomes.add(new Input.Outcome(values, count.equals("0") ? List.of() : offered()));
            }
        }
        return outcomes;
    }

    /** Returns ticket candidates with names of maximum length. */
    List<Candidate> offered() {
        return IntStream.rangeClosed(1, OFFERED)
                .mapToObj(number ->
                        new Candidate("10" + number, fillerText(Variable.MAX_LIST_LENGTH / OFFERED - 3) + number))
                .toList();
    }

    private static List<String> variablesSetBy(DialogAction action) {
        List<String> ticket = Variable.all().values().stream()
                .filter(variable -> variable.from().equals("ticket"))
                .map(Variable::name)
                .toList();
        if (action instanceof DialogAction.OpenTicket
                || action instanceof DialogAction.FindTicket
                || action instanceof DialogAction.Join) {
            return ticket;
        }
        // These actions leave the ticket variables unchanged.
        if (action instanceof DialogAction.AddToTicket
                || action instanceof DialogAction.Urge
                || action instanceof DialogAction.Reopen) {
            return List.of("reopened");
        }
        if (action instanceof DialogAction.Withdraw) {
            return List.of("withdrawn");
        }
        if (action instanceof DialogAction.FindSimilar) {
            return List.of("similar.number", "similar.line");
        }
        if (action instanceof DialogAction.Work) {
            List<String> work = new ArrayList<>(ticket);
            work.add("done");
            work.add("lacks");
            return work;
        }

        if (action instanceof DialogAction.Bench bench) {
            boolean list = bench.deed().equals("forums") || bench.deed().equals("topics");
            return FormerVariables.OF_STEP.stream()
                    .map(Variable::name)
                    .filter(name -> name.equals("bench.result") || name.startsWith("topics") == list)
                    .toList();
        }
        if (action instanceof DialogAction.FindAnswer) {
            return List.of("answer", "answer.source", "answer.complete", "answer.estate", "answer.needs_estate");
        }
        return action instanceof DialogAction.Rate ? List.of("low", "reopened") : List.of();
    }

    private List<Map<String, String>> combined(List<Map<String, Set<String>>> choices) {
        List<Map<String, String>> all = List.of(Map.of());
        for (Map<String, Set<String>> choice : choices) {
            Map.Entry<String, Set<String>> one = choice.entrySet().iterator().next();
            List<Map<String, String>> longer = new ArrayList<>();
            for (Map<String, String> before : all) {
                for (String value : one.getValue()) {
                    Map<String, String> more = new HashMap<>(before);
                    more.put(one.getKey(), value);
                    longer.add(more);
                }
            }
            if (longer.size() > MAX_COMBINATIONS) {
                complete = false;
                longer = longer.subList(0, MAX_COMBINATIONS);
            }
            all = longer;
        }
        return all;
    }
}
