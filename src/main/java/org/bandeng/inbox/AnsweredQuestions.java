package org.bandeng.inbox;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.chinese.Markup;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.conversation.history.Transcript.LinkedMessage;
import org.bandeng.dialog.Script;
import org.bandeng.nlu.passage.Vocabulary;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds the question that a message of the staff or the result of an enquiry answers. */
@Component
@RequiredArgsConstructor
public class AnsweredQuestions {

    /** As many as the page shows. */
    private static final int MESSAGES = 200;

    /** An answer lies at most this many messages after its question. */
    private static final int REACH = 12;

    private final Transcript transcript;
    private final TicketRepository tickets;
    private final AccessService access;
    private final ConversationAccess conversations;
    private final PublishedDialogs dialogs;

    /**
     * A question and its answer.
     *
     * @param question without personal data; empty if none was found
     */
    public record Answered(String question, String answer) {

        /** Returns whether the answer names a person, a telephone or the like, which not every resident may be meant to read. */
        public boolean isPersonal() {
            return !PersonalData.find(answer).isEmpty();
        }
    }

    /** Returns empty if the message is no text of the staff. */
    public Mono<Answered> byMessage(ResidentId resident, long id, StaffUser user) {
        return access.visibilityOf(user)
                .flatMap(visibility -> conversations.partOf(resident, visibility))
                .flatMap(part -> transcript
                        .linkedMessages(resident, MESSAGES)
                        .filter(message -> message.id() <= id && part.messages().test(message.id()))
                        .takeLast(REACH)
                        .collectList())
                .flatMap(messages -> transcript
                        .typedByStaff(resident, MESSAGES)
                        .mapNotNull(typed -> typed.get(id))
                        .flatMap(answer -> question(messages).map(question -> new Answered(question, answer))));
    }

    /** Returns empty unless the ticket has ended with words for the resident. */
    public Mono<Answered> byTicket(String number) {
        return Mono.justOrEmpty(TicketNumber.parse(number))
                .flatMap(tickets::byNumber)
                .flatMap(ticket -> tickets.history(ticket)
                        .filter(event ->
                                !event.isPrivate() && !event.note().isBlank() && event.action() == TicketAction.RESOLVE)
                        .reduce((one, other) -> one.version() > other.version() ? one : other)
                        .map(event -> new Answered(questionOf(ticket), event.note())));
    }

    /** The latest message that asks something. If it has opened an enquiry, the ticket has it with its subject. */
    private Mono<String> question(List<LinkedMessage> messages) {
        return Flux.fromIterable(messages)
                .filter(message -> message.author().equals("resident") && Vocabulary.SHIPPED.isQuestion(message.text()))
                .takeLast(1)
                .next()
                .flatMap(asked -> Mono.justOrEmpty(asked.ticketId())
                        .flatMap(ticket -> tickets.find(new TicketId(ticket)))
                        .map(this::questionOf)
                        .filter(whole -> whole.contains(asked.text()))
                        .defaultIfEmpty(
                                Vocabulary.SHIPPED.namesSubject(asked.text())
                                        ? PersonalData.remove(Markup.strip(asked.text()))
                                        : ""))
                .defaultIfEmpty("");
    }

    /** Returns an empty text unless the ticket is an enquiry. One that began with a menu's phrase has its question in the summary. */
    String questionOf(Ticket ticket) {
        return dialogs.scripts()
                .named(ticket.category())
                .filter(Script::answersQuestions)
                .map(script -> script.head().starts().contains(ticket.words())
                        ? ticket.summary().substring(ticket.summary().indexOf(' ') + 1)
                        : ticket.words())
                .map(PersonalData::remove)
                .orElse("");
    }
}
