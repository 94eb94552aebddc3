package org.bandeng.inbox.ticket.web;

import java.util.List;
import java.util.function.Predicate;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.StaffUser;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.ConversationAccess;
import org.bandeng.inbox.QueueCompletion;
import org.bandeng.inbox.QueueEntry;
import org.bandeng.inbox.QueuePreviews;
import org.bandeng.inbox.QueueRepository;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** The conversations of a bulk action. All that can be done with several at once is to mark them as done. */
@Component
@RequiredArgsConstructor
class BulkConversations {

    /** More waiting messages are no chatter, and must be read in the conversation. */
    private static final int MAX_MESSAGES = 10;

    private final AccessService access;
    private final ConversationAccess conversations;
    private final QueueRepository queue;
    private final QueuePreviews previews;
    private final QueueCompletion completion;
    private final Transcript transcript;
    private final AuditLog audit;

    /**
     * A conversation in the preview or result.
     *
     * @param words the resident's messages that nobody has answered or marked as done
     * @param why the failure code; empty on success
     */
    record Row(QueueEntry entry, List<Transcript.Unread> words, String why) {

        /** Returns what the preview has shown, for the form that confirms it. */
        public String token() {
            return entry.residentId() + ":" + entry.reason() + ":" + entry.lastMessageId();
        }

        private Row because(String failure) {
            return new Row(entry, words, failure);
        }
    }

    /**
     * Returns those of the residents' conversations that are in the user's queue.
     *
     * @param ends says which reasons the chosen command ends
     */
    Mono<List<Row>> plan(StaffUser user, List<ResidentId> residents, Predicate<QueueEntry.Reason> ends) {
        return access.reader(user)
                .flatMap(reader -> queue.conversationsOf(reader, residents)
                        .collectList()
                        .flatMap(entries -> previews.asSeenBy(reader.visibility(), entries))
                        .flatMapIterable(entries -> entries)
                        .concatMap(entry -> withWords(entry, reader))
                        .map(row -> row.entry.reason() == QueueEntry.Reason.DANGER ? row.because("danger") : row)
                        .map(row ->
                                row.why.isEmpty() && !ends.test(row.entry.reason()) ? row.because("no-ticket") : row)
                        .collectList());
    }

    private Mono<Row> withWords(QueueEntry entry, QueueRepository.Reader reader) {
        ResidentId resident = new ResidentId(entry.residentId());
        return transcript
                .unread(resident, MAX_MESSAGES + 1)
                .collectList()
                .flatMap(all -> conversations
                        .partOf(resident, reader.visibility())
                        .map(part -> all.stream()
                                .filter(each -> part.messages().test(each.id()))
                                .toList())
                        .map(shown -> new Row(
                                entry,
                                shown,
                                shown.size() < all.size()
                                        ? "unseen-words"
                                        : all.size() > MAX_MESSAGES ? "many-words" : "")));
    }

    /** Completes the conversations that still are as the preview has shown them. */
    Mono<List<Row>> complete(
            StaffUser user, List<String> tokens, Predicate<QueueEntry.Reason> ends, ServerWebExchange exchange) {
        List<ResidentId> residents = tokens.stream()
                .filter(token -> token.matches("[1-9][0-9]{0,17}:.*"))
                .map(token -> new ResidentId(Long.parseLong(token.split(":", 2)[0])))
                .toList();
        return plan(user, residents, ends)
                .flatMapIterable(rows -> rows)
                .map(row -> tokens.contains(row.token()) ? row : row.because("written-since"))
                .concatMap(row -> row.why.isEmpty() ? complete(user, row, exchange) : Mono.just(row))
                .collectList();
    }

    private Mono<Row> complete(StaffUser user, Row row, ServerWebExchange exchange) {
        ResidentId resident = new ResidentId(row.entry.residentId());
        long seen = row.entry.lastMessageId();
        Mono<Void> done = switch (row.entry.reason()) {
            case HOME_VISIT -> completion.completeHomeVisits(user, resident, seen);
            case MENTIONED -> completion.completeMentions(user, resident);
            default -> completion.completeConversation(user, resident, seen);
        };
        return done.then(audit.record(AuditLog.Action.DONE, user.id(), String.valueOf(resident.value()), "", exchange))
                .thenReturn(row)
                .onErrorResume(ValidationException.class, rejected -> Mono.just(row.because(rejected.code())));
    }
}
