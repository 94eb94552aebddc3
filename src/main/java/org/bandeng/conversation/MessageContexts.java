package org.bandeng.conversation;

import java.time.Clock;
import java.time.LocalDateTime;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.OwnerRepository;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Resident;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.interpreter.HomeAddress;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Creates the context of a turn, with the places and scripts that are in force. */
@Component
@RequiredArgsConstructor
class MessageContexts {

    private final OwnerRepository owners;
    private final PublishedDialogs dialogs;
    private final Clock clock;

    Mono<MessageContext> of(InboundMessage message, Arrival arrival, StoredConversation state) {
        return of(arrival.sender(), state, message.content(), arrival.messageId(), arrival.media(), arrival.subjects());
    }

    Mono<MessageContext> of(
            Resident resident,
            StoredConversation state,
            InboundMessage.Content content,
            long messageId,
            @Nullable Long media,
            InboundMessageWriter.Subjects subjects) {
        return owners.current().map(all -> {
            PlaceDirectory directory = all.directory();
            DialogRelease release = dialogs.release();
            HomeAddress home = HomeAddress.at(resident.home(), resident.homeRoom(), directory)
                    .orElse(null);
            MessageReader reader =
                    new MessageReader(release.understanding().forOneTurn(), directory, home, LocalDateTime.now(clock));
            MessageContext context = new MessageContext(
                    resident,
                    state,
                    content.forAnalysis(),
                    messageId,
                    media,
                    subjects,
                    release,
                    reader,
                    all,
                    MessageContext.Understood.NOTHING);
            return new EstateEvidence(context, clock.instant()).atStart();
        });
    }
}
