package org.bandeng.inbox;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.conversation.history.Remarks;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.HomeVisitTasks;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.staff.ComplaintMarks;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Takes a row out of the queue when staff are done with it. An open ticket leaves only by its own life cycle. */
@Service
@RequiredArgsConstructor
public class QueueCompletion {

    private final ResidentRepository residents;
    private final StaffReplyService replies;
    private final Transcript transcript;
    private final AccessService access;
    private final NoteRepository notes;
    private final Remarks remarks;
    private final HomeVisitTasks homeVisits;
    private final ComplaintMarks complaints;
    private final ReadMarkRepository readMarks;
    private final ChangeFeed live;
    private final TransactionalOperator transaction;

    /**
     * Takes a conversation out of the queue and hands it back to the bot. Its mentions and home visits stay.
     *
     * @param seen the conversation's last message when the user read it
     * @return fails with a {@link ValidationException} if the resident has written since, or the user may not read their last words
     */
    public Mono<Void> completeConversation(StaffUser user, ResidentId resident, long seen) {
        return residents
                .lock(resident)
                .then(transcript.lastInbound(resident))
                .filterWhen(last -> last == 0 ? Mono.just(true) : access.canSeeMessage(user, resident, last))
                .switchIfEmpty(ValidationException.error("unseen-words"))
                .doOnNext(last -> ValidationException.require(last <= seen, "written-since", ""))
                .flatMap(last -> residents.markDone(resident, last))
                .then(replies.handBack(resident))
                .as(transaction::transactional)
                .then(Mono.defer(() -> live.publish(resident)));
    }

    /** Marks what was meant for the user as read. A colleague may still be talking with the resident. */
    public Mono<Void> completeMentions(StaffUser user, ResidentId resident) {
        return notes.markRead(resident, user.id())
                .then(remarks.markRead(resident, user.id()))
                .then(Mono.defer(() -> live.publish(resident)));
    }

    /** Records that the user has delivered the messages that WeChat could not, up to the one that they have seen. */
    public Mono<Void> completeHomeVisits(StaffUser user, ResidentId resident, long seen) {
        return homeVisits
                .findOpen(resident)
                .map(HomeVisitTasks.Task::messageId)
                .filter(message -> message <= seen)
                .collectList()
                .flatMapIterable(messages -> messages)
                .filterWhen(message -> access.canSeeMessage(user, resident, message))
                .concatMap(message -> homeVisits.markDelivered(message, user.id()))
                .then(Mono.defer(() -> live.publish(resident)));
    }

    /** Ends the complaint and the mention that keep an ended ticket in the queue. Fails if the ticket has changed since the user read it. */
    public Mono<Void> completeEnded(Ticket ticket, int version, StaffId staff) {
        if (ticket.version() != version) {
            return ValidationException.error("changed");
        }
        return ticket.status().isOpen()
                ? Mono.empty()
                : complaints
                        .clearAfterReply(ticket.resident(), ticket.id().value())
                        .then(readMarks.markRead(staff, ticket))
                        .then(Mono.defer(() -> live.publish(ticket.resident())));
    }
}
