package org.bandeng.conversation;

import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.command.FeatureQuestions;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.dialog.RatingParser;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Loads what the interpreter needs to know. It queries only for what the sender is known to have. */
@Component
@RequiredArgsConstructor
class SituationLoader {

    private final TicketSource tickets;
    private final FeatureQuestions featureQuestions;
    private final StaffHandover handover;
    private final Transcript transcript;
    private final Clock clock;

    Mono<Situation> load(MessageContext context) {
        return handover.isWithStaff(context)
                .flatMap(withStaff -> load(context, withStaff))
                .flatMap(loaded -> withClerk(loaded, context));
    }

    /** A clerk's question outlasts their lease of the conversation, because the resident may answer hours later. */
    private Mono<Situation> withClerk(Situation loaded, MessageContext context) {
        return Mono.justOrEmpty(lastSurvey(loaded.tickets())
                        .filter(any -> context.resident().isWithStaff()))
                .flatMap(asked -> transcript.lastStaffText(context.sender(), asked))
                .map(text -> loaded.withSender(loaded.sender().withClerkSinceSurvey(!RatingParser.asksForOne(text))))
                .defaultIfEmpty(loaded);
    }

    private Mono<Situation> load(MessageContext context, boolean withStaff) {
        // One after the other, because a transaction has one connection.
        return tickets.ticketsOf(context)
                .flatMap(known -> featureQuestions
                        .of(context, lastOtherQuestion(context, withStaff, known))
                        .flatMap(asked -> handover.isTakenOver(context)
                                .flatMap(takenOver -> isConfirmable(context)
                                        .map(confirmable -> new Situations(context, clock.instant())
                                                .of(withStaff, known, asked, !takenOver, confirmable)))));
    }

    /** A survey, a list of tickets or a question from staff may be newer than a feature's question. */
    private Instant lastOtherQuestion(MessageContext context, boolean withStaff, List<KnownTicket> known) {
        boolean clerk = withStaff
                || (context.resident().isWithStaff() && context.before().passedOnAt() == null);
        return clerk || !context.before().shown().isEmpty()
                ? Instant.MAX
                : lastSurvey(known).orElse(Instant.MIN);
    }

    private Optional<Instant> lastSurvey(List<KnownTicket> known) {
        return known.stream()
                .map(KnownTicket::surveyed)
                .filter(Objects::nonNull)
                .map(age -> clock.instant().minus(age))
                .max(Comparator.naturalOrder());
    }

    private Mono<Boolean> isConfirmable(MessageContext context) {
        Confirmation asked = context.before().confirmation();
        return asked == null
                ? Mono.just(false)
                : transcript.isAnswerable(context.sender(), asked).defaultIfEmpty(false);
    }
}
