package org.bandeng.ticket.chat;

import java.util.Map;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.Markup;
import org.bandeng.community.MoveAwayService;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.history.StaffWaits;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.RatingParser;
import org.bandeng.interpreter.command.GeneralCommand.TapRating;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.survey.SurveyService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Executes the dialog actions that store what residents say of themselves: their contact, their home and their ratings. */
@Component
@RequiredArgsConstructor
class ResidentActions {

    private static final int MAX_NAME_LENGTH = 20;

    private final PhoneContacts contacts;
    private final ResidentRepository residents;
    private final StaffWaits waits;
    private final MoveAwayService moves;
    private final SurveyService surveys;
    private final TicketChanges changes;

    Mono<Void> saveContact(DialogAction.SaveContact contact, MessageContext context) {
        String name = Excerpt.start(Markup.strip(contact.name()).strip(), MAX_NAME_LENGTH);
        String phone = contact.phone().strip();
        return contacts.contact(context.resident().id())
                .flatMap(known -> contacts.update(
                        context.resident().id(),
                        name.isEmpty() ? known.name() : name,
                        phone.isEmpty() ? known.phone() : phone));
    }

    Mono<?> handOver(DialogAction.HandOver action, MessageContext context) {
        return action.mayBeChatter() ? residents.passOn(context.sender()) : residents.handOver(context.sender());
    }

    /** Calling the bot takes no unanswered words out of the queue. */
    Mono<Void> handBack(MessageContext context) {
        return waits.findBefore(context.sender(), context.messageId())
                .hasElement()
                .filter(waiting -> !waiting)
                .flatMap(answered -> residents.handBack(context.sender()))
                .then();
    }

    /** Stores the home address if the place is in the directory. */
    Mono<Void> bindHome(DialogAction.BindHome bind, MessageContext context) {
        return Mono.justOrEmpty(TicketLookup.place(bind.place(), context))
                .flatMap(place -> residents.updateHome(
                        context.resident().id(), place.id(), roomIn(bind.placeText(), place.fullName())));
    }

    Mono<Void> moveAway(MessageContext context) {
        return moves.moveAway(context.sender());
    }

    private static String roomIn(String placeText, String placeName) {
        return placeText.startsWith(placeName)
                ? placeText.substring(placeName.length()).strip()
                : "";
    }

    Mono<Map<String, String>> rate(DialogAction.Rate rate, MessageContext context) {
        // A button names its resolution, although the ticket may have been resolved again or merged since.
        Optional<TapRating> tapped = tappedRating(context);
        boolean corrects = tapped.isEmpty()
                && RatingParser.ownsMistake(context.understood().text());
        return Mono.justOrEmpty(TicketNumber.parse(tapped.map(TapRating::ticket).orElse(rate.ticket())))
                .flatMap(number -> corrects
                        ? surveys.rateAgain(context.sender(), number, rate.score())
                        : surveys.rateAsSeen(context.sender(), number, rate.score(), versionSeen(context)))
                .defaultIfEmpty(new SurveyService.RatingResult(false, false))
                .flatMap(rated -> {
                    Map<String, String> known =
                            Map.of("low", String.valueOf(rated.low()), "reopened", String.valueOf(rated.reopened()));
                    return rated.low()
                            ? residents.handOver(context.resident().id()).thenReturn(known)
                            : Mono.just(known);
                });
    }

    Mono<Map<String, String>> retractRating(DialogAction.RetractRating action, MessageContext context) {
        return changes.attempt(
                action.ticket(),
                "retracted",
                context,
                ticket -> surveys.retract(
                                context.sender(),
                                ticket.id(),
                                versionSeen(context),
                                action.withoutNew() ? "" : action.note())
                        .flatMap(unrated -> action.withoutNew()
                                ? leaveUnrated(unrated, action.note(), context)
                                : Mono.just(unrated)));
    }

    private Mono<Ticket> leaveUnrated(Ticket ticket, String words, MessageContext context) {
        return surveys.leaveUnrated(ticket)
                .delayUntil(unrated ->
                        RatingParser.onlyTakesBack(words) ? Mono.empty() : changes.addWords(unrated, words, context));
    }

    private static Optional<TapRating> tappedRating(MessageContext context) {
        return TapRating.of(context.content() instanceof InboundMessage.Content.Text said ? said.choice() : "");
    }

    /** Returns the version of the ticket that a tapped button of a survey is about. Typed words are about the latest one. */
    private static int versionSeen(MessageContext context) {
        return tappedRating(context).map(TapRating::version).orElse(SurveyService.LATEST_VERSION);
    }

    Mono<Void> decline(DialogAction.DeclineSurvey decline, MessageContext context) {
        return Mono.justOrEmpty(TicketNumber.parse(decline.ticket()))
                .flatMap(number -> surveys.decline(context.sender(), number));
    }

    Mono<Void> remark(DialogAction.Remark remark, MessageContext context) {
        return remark.words().isEmpty()
                ? Mono.empty()
                : Mono.justOrEmpty(TicketNumber.parse(remark.ticket()))
                        .flatMap(number ->
                                surveys.addComment(context.resident().id(), number, wholeComment(remark, context)));
    }

    /** The interpreter may have given the script only one clause of the message. */
    private static String wholeComment(DialogAction.Remark remark, MessageContext context) {
        String message = context.understood().text();
        String rated = context.isAskedBy("survey") ? message : RatingParser.withUnit(message);
        String said = RatingParser.parse(rated).isPresent() ? RatingParser.remark(rated) : message;
        return said.contains(remark.words()) ? said : remark.words();
    }
}
