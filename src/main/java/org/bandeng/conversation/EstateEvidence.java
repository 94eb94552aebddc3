package org.bandeng.conversation;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Position;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.state.StoredEstate;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.nlu.place.EstateResolver;
import org.jspecify.annotations.Nullable;

/** Collects what a conversation has shown of its writer's estate, and gives the reader the one that is presumed from it. */
public record EstateEvidence(MessageContext context, Instant now) {

    /** Returns the context at the start of a turn, in which a shared location counts already. */
    public MessageContext atStart() {
        Place located =
                context.content() instanceof InboundMessage.Content.Position shared ? estateAt(shared, context) : null;
        return located == null ? presuming(context) : remembering(located, true);
    }

    /** Returns the context after a text, which may name an estate. */
    public MessageContext after(String text) {
        Place named = context.reader().estateNamedIn(text);
        return named == null || context.content() instanceof InboundMessage.Content.Position
                ? context
                : remembering(named, false);
    }

    /** A colleague's words are about their work before their home. With jobs in several estates, none is presumed. */
    static MessageContext atWork(MessageContext context, Situation situation) {
        MessageReader reader = context.reader();
        List<Place> estates = new EstateResolver(context.directory())
                .estatesOf(situation.jobs().stream()
                        .filter(KnownTicket::isOpen)
                        .map(job -> reader.placeWithId(job.placeId()))
                        .filter(Objects::nonNull)
                        .toList());
        return estates.isEmpty() || !context.directory().hasSeveralEstates()
                ? context
                : context.withReader(reader.withEstate(estates.size() == 1 ? estates.get(0) : null));
    }

    /** Returns the estate of a location; null if that is not clear, or there is no choice. */
    static @Nullable Place estateAt(InboundMessage.Content.Position shared, MessageContext context) {
        Place named = context.reader().estateNamedIn(shared.label());
        if (named != null || !context.directory().hasSeveralEstates()) {
            return named;
        }
        List<Place> near = Position.parse(shared.longitude() + "," + shared.latitude())
                .map(position -> context.reader()
                        .understanding()
                        .placeAt(position, context.directory())
                        .estates())
                .orElse(List.of());
        return near.size() == 1 ? near.get(0) : null;
    }

    private MessageContext remembering(Place estate, boolean located) {
        return presuming(context.with(
                context.before().withEstate(new StoredEstate(estate.id().value(), now, located))));
    }

    private MessageContext presuming(MessageContext known) {
        StoredEstate last = known.before().estate();
        PlaceDirectory directory = known.directory();
        return last == null
                ? known
                : known.withReader(known.reader()
                        .withEstate(new EstateResolver(directory)
                                .presumed(last.located(directory, now), known.home(), last.named(directory, now))));
    }
}
