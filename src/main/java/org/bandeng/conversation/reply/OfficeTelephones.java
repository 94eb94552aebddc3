package org.bandeng.conversation.reply;

import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.LocalFacts;
import org.bandeng.community.OfficeContact;
import org.bandeng.community.Place;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.Plan;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.state.StoredReply;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.TicketMentions;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.nlu.MatterKind;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Gives the telephone of the office that holds a matter to whoever asks for a person, or is only noted twice in a row. */
@Component
@RequiredArgsConstructor
public class OfficeTelephones {

    private static final String COMPLAINT = MatterKind.ACCUSATION.script().orElseThrow();

    private final DialogActionExecutor actions;
    private final OfficeSettings office;
    private final Clock clock;

    public Mono<TurnResult> applyTo(TurnResult result, Plan plan, MessageContext context) {
        Instant now = clock.instant();
        StoredReply last = context.before().recentReply(now);
        boolean due = asksForPerson(result.decision(), plan) || (last.noted() && RepeatedReplies.onlyNotes(result));
        return !due
                ? Mono.just(result)
                : contact(result, plan, context)
                        .filter(contact -> !last.phones().contains(contact.phone()))
                        .map(contact -> remembering(contact, last, with(contact, result, context), now))
                        .defaultIfEmpty(result);
    }

    private static boolean asksForPerson(@Nullable Decision decision, Plan plan) {
        return decision != null
                && (decision.has(GeneralCommand.RequestPerson.class)
                        || decision.each(DialogCommand.Start.class)
                                .anyMatch(start ->
                                        plan.situation().isScript(start.script(), each -> each.isForEvent("person"))));
    }

    private Mono<OfficeContact> contact(TurnResult result, Plan plan, MessageContext context) {
        Place estate = context.planned(plan).estates().known();
        boolean complains = complains(plan, context);
        return Mono.justOrEmpty(matter(result, plan))
                .flatMap(number -> actions.execute(new DialogAction.FindTicket(number), context))
                .filter(found -> !found.values().isEmpty())
                .map(found -> {
                    Map<String, String> ticket = found.values();
                    Place place = plan.situation()
                            .ticket(ticket.getOrDefault("ticket.number", ""))
                            .map(known -> context.owners().placeWithId(known.placeId()))
                            .orElse(estate);
                    boolean accused = complains || COMPLAINT.equals(ticket.get("ticket.category"));
                    return contact(accused ? "" : ticket.getOrDefault("ticket.office", ""), place, context);
                })
                .switchIfEmpty(Mono.fromSupplier(
                        () -> contact(complains || estate == null ? "" : estate.office(), estate, context)))
                .flatMap(Mono::justOrEmpty);
    }

    private Optional<OfficeContact> contact(String holder, @Nullable Place place, MessageContext context) {
        return OfficeContact.of(holder, new LocalFacts(office, context.owners(), place));
    }

    /** Returns the number of the ticket that the reply names, or else of the one that was talked about. */
    private static Optional<String> matter(TurnResult result, Plan plan) {
        Optional<KnownTicket> talkedAbout = plan.subject() instanceof Subject.OfTicket about
                ? Optional.of(about.ticket())
                : plan.situation().reported().stream()
                        .filter(KnownTicket::isOpen)
                        .min(Comparator.comparing(KnownTicket::told));
        return TicketMentions.numbersIn(result.reply()).stream()
                .findFirst()
                .or(() -> talkedAbout.map(KnownTicket::number));
    }

    /** A complaint about the company may have no ticket yet, or one that has ended. */
    private static boolean complains(Plan plan, MessageContext context) {
        String words = context.reader().mask(plan.text());
        return MatterKind.of(words, context.reader().understanding().analyses()) == MatterKind.ACCUSATION
                || (plan.situation().reported().stream().noneMatch(KnownTicket::isOpen)
                        && plan.situation().reported().stream()
                                .limit(1)
                                .anyMatch(last -> COMPLAINT.equals(last.script())))
                || context.dialogState().stack().stream()
                        .map(DialogFrame::dialog)
                        .anyMatch(COMPLAINT::equals);
    }

    /** The number is advice, because a long reply loses its hints, and a language model may reword the rest. */
    private static TurnResult with(OfficeContact contact, TurnResult result, MessageContext context) {
        Map<String, String> values = Map.of("name", contact.name(), "phone", contact.phone());
        return result.reply().contains(contact.phone())
                ? result
                : result.with(context.part(ReplyPart.Kind.ADVICE, "office-telephone", values));
    }

    private static TurnResult remembering(OfficeContact contact, StoredReply last, TurnResult result, Instant now) {
        var phones = Stream.concat(last.phones().stream(), Stream.of(contact.phone()))
                .toList();
        return result.withState(result.after().withLastReply(new StoredReply(last.text(), now, last.noted(), phones)));
    }
}
