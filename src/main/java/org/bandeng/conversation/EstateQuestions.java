package org.bandeng.conversation;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bandeng.community.Place;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.clause.ReportPlace;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.nlu.place.PlaceReading;

/**
 * Asks for the estate after an alarm was opened or a ticket was moved without one, and names an alarm's estate. Nothing waits for the
 * answer. It is no script, so that it holds for any office's.
 */
public record EstateQuestions(MessageContext context) {

    /** Returns what the reply adds after an action; nothing where there is only one estate. */
    List<ReplyPart> after(DialogAction action) {
        if (!context.directory().hasSeveralEstates()) {
            return List.of();
        }
        if (action instanceof DialogAction.OpenTicket open && open.urgent()) {
            return ofAlarm(known(new Answer(open.place(), open.placeText())), open.words());
        }
        if (!(action instanceof DialogAction.LocateTicket locate)
                || locate.placeText().isEmpty()) {
            return List.of();
        }
        KnownPlace place = known(new Answer(locate.place(), locate.placeText()));
        StoredConversation.Emergency open = context.before().emergency();
        boolean ofAlarm = open != null && open.ticket().equals(locate.ticket());
        return place.lacksEstate()
                ? whichEstate(place.name())
                : ofAlarm && place.isVague() ? List.of(where()) : List.of();
    }

    /** Adds the question for what a report still lacks once it has got its estate and nothing else. */
    public TurnResult afterMove(FollowUpCommand.Relocate move, TurnResult result) {
        KnownTicket ticket = move.ticket();
        PlaceMatch to = move.words().place();
        if (ticket.urgent()
                || !to.isOne()
                || !context.directory().hasSeveralEstates()
                || context.with(result.after()).isInDialog()) {
            return result;
        }
        KnownPlace place = known(to.one().answer());
        ReportPlace.Missing missing =
                new ReportPlace(context.reader(), ticket.script(), ticket.words()).missingIn(place);
        boolean concrete = context.scripts()
                .named(ticket.script())
                .filter(script -> script.registersFirst() && script.isConcrete())
                .isPresent();
        return !concrete || place.lacksEstate() || !place.isVague() || missing == ReportPlace.Missing.NOTHING
                ? result
                : result.with(context.part(ReplyPart.Kind.QUESTION, "ask-" + missing.code(), Map.of()));
    }

    private List<ReplyPart> ofAlarm(KnownPlace place, String words) {
        if (place.lacksEstate()) {
            return ofUnplacedAlarm(place.name());
        }
        ReplyPart taken = taken(place.name());
        if (place.isVague()) {
            return List.of(taken, where());
        }
        PlaceReading said = read(words);
        Place presumed = context.reader().estate();
        // A building that the writer's own estate lacks may be a slip of the finger.
        boolean sure = said.estates().size() == 1
                && (said.namesEstate() || presumed == null || said.estates().contains(presumed));
        return List.of(sure ? taken : check(place.name()));
    }

    /** Returns the question for an alarm's estate, or its place if that is in one which the directory lacks. */
    public List<ReplyPart> ofUnplacedAlarm(String words) {
        return read(words).isOutside() ? List.of(taken(words)) : whichEstate(words);
    }

    private List<ReplyPart> whichEstate(String words) {
        PlaceReading said = read(words);
        if (said.isOutside()) {
            return List.of();
        }
        String few = said.estates().stream().map(Place::fullName).collect(Collectors.joining("、"));
        return List.of(
                said.estates().size() > 1 && said.estates().size() <= PlaceMatch.MOST_ESTATES_LISTED
                        ? context.part(ReplyPart.Kind.QUESTION, "ask-estate-among", Map.of("list", few))
                        : context.part(ReplyPart.Kind.QUESTION, "emergency-estate", Map.of()));
    }

    /** Returns whether the last reply has asked if the alarm's estate is right, and nobody has written since. */
    boolean hasChecked(KnownTicket alarm) {
        return alarm.lastWord() == KnownTicket.LastWord.THEIRS
                && Integer.valueOf(check(alarm.place()).text().hashCode())
                        .equals(context.before().lastQuestion());
    }

    private ReplyPart taken(String place) {
        return context.part(ReplyPart.Kind.RECEIPT, "emergency-place", Map.of("ticket.place", place));
    }

    private ReplyPart check(String place) {
        return context.part(ReplyPart.Kind.QUESTION, "estate-check", Map.of("place", place));
    }

    private ReplyPart where() {
        return context.part(ReplyPart.Kind.QUESTION, "emergency-where", Map.of());
    }

    private KnownPlace known(Answer place) {
        return new KnownPlace(context.reader(), context.reader().placeWithId(place.value()), place.text());
    }

    /** Reads the words alone, without the presumed estate. */
    private PlaceReading read(String words) {
        return context.reader().understanding().place(words, context.directory());
    }
}
