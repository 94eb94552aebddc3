package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.interpreter.Clauses;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;

/** Settles the place of a new report whose own words name no building or spot, from what was said beside or before them. */
record ReportPlaceRule(Situation situation, Message message) {

    Decision applyTo(Decision decision) {

        List<Command> commands = decision.commands().stream()
                .map(command -> command instanceof DialogCommand.Start start ? located(start, decision) : command)
                .toList();
        if (commands.equals(decision.commands())) {
            return decision;
        }
        return decision instanceof Decision.Confirm confirm
                ? new Decision.Confirm(commands, confirm.question(), confirm.again())
                : new Decision.Execute(commands);
    }

    /** Gives a report that has waited for its turn the place that was just named for the one before it. */
    Input.Words waiting(EarlierPlace earlier, Input.Words request) {
        PlaceMatch known = request.analysis().place();
        String script = request.analysis().script();
        if (known.isClear() || hasOwnPlace(request) || !asksForPlace(script)) {
            return request;
        }
        return earlier.sharedWith(request.text(), script)
                .filter(place -> known.isOne()
                        ? place.one().name().startsWith(known.one().name())
                        : PlaceHint.in(request.text()) == PlaceHint.NONE
                                && Clauses.beginsWithConnective(request.text()))
                .map(place -> at(request, place))
                .orElseGet(() -> known.isOne() ? request : after(earlier, request));
    }

    private boolean asksForPlace(String script) {
        return situation
                .scripts()
                .named(script)
                .filter(Script::opensTicket)
                .filter(Script::asksForPlace)
                .isPresent();
    }

    private Command located(DialogCommand.Start start, Decision decision) {
        List<Input.Words> all = ReportParts.requestsOf(start);
        List<Input.Words> located = new ArrayList<>();
        Optional<Input.Words> before = correction(decision);
        for (Input.Words request : all) {
            if (hasOwnPlace(request)) {
                before = Optional.of(request);
                located.add(request);
            } else if (asksForPlace(request.analysis().script())) {
                located.add(before.map(other -> beside(other, request)).orElseGet(() -> leading(request, all)));
            } else {
                located.add(request);
            }
        }
        return ReportParts.startOf(located, start.replaces());
    }

    /** A report beside a correction is at the corrected place. */
    private static Optional<Input.Words> correction(Decision decision) {
        return decision.commands().stream()
                .filter(FollowUpCommand.Relocate.class::isInstance)
                .map(command -> ((FollowUpCommand) command).words())
                .findFirst();
    }

    /** 3单元 alone still needs its building. */
    private boolean hasOwnPlace(Input.Words request) {
        return namesPlace(request.text())
                && !request.analysis().place().places().isEmpty();
    }

    private boolean namesPlace(String words) {
        return message.words(words).analysis().place().named();
    }

    /** The reports of one message share its place, but each keeps its own floor, and its own shop. */
    private Input.Words beside(Input.Words other, Input.Words request) {
        PlaceMatch shared = other.analysis().place();
        return placeOf(other)
                .map(earlier -> earlier.sharedWith(
                                request.text(), request.analysis().script())
                        .map(place -> namesPlace(request.text())
                                ? place
                                : new PlaceMatch(
                                        place.places(), shared.complete() && place.complete(), true, shared.wide()))
                        .map(place -> at(request, place))
                        .orElseGet(() -> unlocated(request)))
                .orElse(request);
    }

    /** The place of a later report counts only if it stands apart from that report, or has the part that this one names. */
    private Input.Words leading(Input.Words request, List<Input.Words> all) {
        Input.Words later = all.stream().filter(this::hasOwnPlace).findFirst().orElse(null);
        if (later == null) {
            return withoutAddress(request);
        }
        ProblemReader problems = new ProblemReader(situation, message);
        boolean shared =
                Clauses.of(later.text()).stream().filter(this::namesPlace).noneMatch(problems::namesProblem)
                        || placeOf(later)
                                .filter(place -> place.hasPartIn(request.text()))
                                .isPresent();
        return shared ? beside(later, request) : unlocated(request);
    }

    /** A place that was guessed from a ticket stays, unless the words point at another part. */
    private Input.Words withoutAddress(Input.Words request) {
        if (request.analysis().place().isOne()) {
            return PlaceHint.in(request.text()) == PlaceHint.NONE && !namesPlace(message.text())
                    ? awayFromComplainant(request)
                    : guessed(request);
        }
        Input.Words located = EarlierPlace.inTalk(situation, message)
                .map(earlier -> after(earlier, request))
                .orElse(request);
        if (located.analysis().place().named()) {
            return located;
        }
        // A street lamp is not in the resident's flat.
        return PlaceHint.in(request.text()) == PlaceHint.GROUNDS && takesHome(request) ? unlocated(request) : request;
    }

    private Input.Words awayFromComplainant(Input.Words request) {
        return NeighbourComplaint.in(request.analysis().script(), request.text())
                .filter(any -> request.analysis().place().isOne())
                .map(any -> guessed(request))
                .orElse(request);
    }

    /** Only the ticket knows whether its room is a neighbour's. */
    private Input.Words guessed(Input.Words request) {
        Input.Words source = situation.reported().stream()
                .filter(ticket ->
                        ticket.place().equals(request.analysis().place().one().name()))
                .findFirst()
                .map(ticket ->
                        new Input.Words(ticket.words(), request.analysis().withScript(ticket.script())))
                .orElseGet(() -> request.withText(""));
        return beside(source, request);
    }

    /** Gives a report the place of the one before it, if its words name a part of that place or go on with 也. */
    private Input.Words after(EarlierPlace earlier, Input.Words request) {
        String text = request.text();
        PlaceHint hint = PlaceHint.in(text);
        boolean also = Clauses.of(text).stream().limit(1).anyMatch(clause -> clause.contains("也"))
                || (Clauses.beginsWithConnective(text) && text.contains("也"));
        boolean fits = earlier.hasPartIn(text)
                || (also && (hint == PlaceHint.NONE || (hint == PlaceHint.GROUNDS && !earlier.isIndoors())));
        boolean atHome = message.reader().home() != null
                && !namesPlace(text)
                && (text.contains("我家") || !(also || hint == PlaceHint.BESIDE || Clauses.beginsWithConnective(text)));
        return earlier.sharedWith(text, request.analysis().script())
                .filter(any -> fits && !atHome)
                .map(place -> at(request, place))
                .orElse(request);
    }

    private boolean takesHome(Input.Words request) {
        return message.reader().home() != null
                && situation.scripts().named(request.analysis().script()).stream()
                        .flatMap(Script::questions)
                        .anyMatch(question -> question.kind() instanceof PlaceSlot slot && slot.home());
    }

    private Optional<EarlierPlace> placeOf(Input.Words request) {
        return EarlierPlace.of(
                message.reader(), request.analysis().place(), request.analysis().script(), request.text());
    }

    /** A place that counts as named is not replaced by the stored home. */
    private Input.Words unlocated(Input.Words request) {
        PlaceHint hint = PlaceHint.in(request.text());
        boolean notAtHome =
                message.reader().home() != null && (hint == PlaceHint.ELSEWHERE || hint == PlaceHint.GROUNDS);
        return at(request, new PlaceMatch(List.of(), false, notAtHome || namesPlace(request.text())));
    }

    private static Input.Words at(Input.Words request, PlaceMatch place) {
        return request.withAnalysis(request.analysis().withPlace(place));
    }
}
