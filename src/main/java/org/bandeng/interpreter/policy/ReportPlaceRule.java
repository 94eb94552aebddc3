package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.EarlierPlace;
import org.bandeng.interpreter.clause.PlaceHint;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.Repair;

/** Settles the place of a new report whose own words name no building or spot, from what was said beside or before them. */
record ReportPlaceRule(Turn turn, Situation situation, Clause said, MessageReader reader) {

    ReportPlaceRule(Turn turn) {
        this(turn, turn.situation(), turn.said(), turn.message().reader());
    }

    Decision apply() {
        if (turn.isExact() && !said.isListed(Repair.OTHER_MATTER)) {
            return turn.decision();
        }
        return turn.decision().map(command -> command instanceof DialogCommand.Start start ? located(start) : command);
    }

    /** A report beside a correction is at the corrected place. */
    private Command located(DialogCommand.Start start) {
        List<Input.Words> located = new ArrayList<>();
        Optional<Input.Words> before = turn.decision()
                .each(FollowUpCommand.Relocate.class)
                .map(FollowUpCommand::words)
                .findFirst();
        for (Input.Words request : start.requests()) {
            before = hasOwnPlace(request) ? Optional.of(request) : before;
            boolean needsPlace = !hasOwnPlace(request)
                    && situation.isScript(request.script(), script -> script.opensTicket() && script.asksForPlace());
            located.add(
                    !needsPlace
                            ? request
                            : before.map(other -> beside(other, request))
                                    .orElseGet(() -> leading(request, start.requests())));
        }
        return DialogCommand.Start.of(located, start.replaces());
    }

    /** 3单元 alone still needs its building. */
    private boolean hasOwnPlace(Input.Words request) {
        return said.read(request).place().named() && !request.place().places().isEmpty();
    }

    /** The reports of one message share its place, but each keeps its own floor, and its own shop. */
    private Input.Words beside(Input.Words other, Input.Words request) {
        PlaceMatch shared = other.place();
        Clause words = said.read(request);
        return placeOf(other)
                .map(earlier -> earlier.sharedWith(words, request.script())
                        .map(place -> words.place().named()
                                ? place
                                : new PlaceMatch(
                                        place.places(), shared.complete() && place.complete(), true, shared.wide()))
                        .map(request::at)
                        .orElseGet(() -> unlocated(request)))
                .orElse(request);
    }

    /** The place of a later report counts only if it stands apart from that report, or has the part that this one names. */
    private Input.Words leading(Input.Words request, List<Input.Words> all) {
        Input.Words later = all.stream().filter(this::hasOwnPlace).findFirst().orElse(null);
        if (later == null) {
            return withoutAddress(request, said.read(request));
        }
        boolean shared =
                said.read(later).parts().stream().noneMatch(part -> part.place().named() && part.mayBeReport())
                        || placeOf(later)
                                .filter(place -> place.hasPartIn(said.read(request)))
                                .isPresent();
        return shared ? beside(later, request) : unlocated(request);
    }

    /** A place that was guessed from a ticket stays, unless the words point at another part or accuse a neighbour. */
    private Input.Words withoutAddress(Input.Words request, Clause words) {
        if (request.place().isOne()) {
            return words.hint() == PlaceHint.NONE && !said.place().named() && !words.accusesNeighbour(request.script())
                    ? request
                    : guessed(request);
        }
        Input.Words located = EarlierPlace.inTalk(situation, reader)
                .map(earlier -> earlier.next(words, request, followsAtOnce()))
                .orElse(request);
        // A street lamp is not in the resident's flat.
        return !located.place().named()
                        && reader.home() != null
                        && words.hint() == PlaceHint.GROUNDS
                        && situation.isScript(request.script(), Script::takesHome)
                ? unlocated(request)
                : located;
    }

    /** A bare 另一件事 may stand between the two reports. */
    private boolean followsAtOnce() {
        return (turn.subject() instanceof Subject.OfTicket about && !about.ours())
                || said.read(situation.vagueOpening()).isListed(Repair.OTHER_MATTER);
    }

    /** Only the ticket knows whether its room is a neighbour's. */
    private Input.Words guessed(Input.Words request) {
        Input.Words source = situation.reported().stream()
                .filter(ticket -> ticket.place().equals(request.place().one().name()))
                .findFirst()
                .map(ticket -> request.withText(ticket.words()).forScript(ticket.script()))
                .orElseGet(() -> request.withText(""));
        return beside(source, request);
    }

    private Optional<EarlierPlace> placeOf(Input.Words request) {
        return EarlierPlace.of(reader, request.place(), request.script(), request.text());
    }

    /** A place that counts as named is not replaced by the stored home. */
    private Input.Words unlocated(Input.Words request) {
        Clause words = said.read(request);
        boolean notAtHome =
                reader.home() != null && (words.hint() == PlaceHint.ELSEWHERE || words.hint() == PlaceHint.GROUNDS);
        return request.at(
                new PlaceMatch(List.of(), false, notAtHome || words.place().named()));
    }
}
