package org.bandeng.inbox;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceId;
import org.bandeng.knowledge.document.DocumentService;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.nlu.passage.Vocabulary;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.ticket.EnquiryRepository;
import org.bandeng.ticket.Ticket;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds the passages of the office's documents that may help staff with a question which the bot could not answer. */
@Component
@RequiredArgsConstructor
public class PassageSuggestions {

    private static final int PASSAGES = 3;

    /** More would push the conversation out of sight. */
    private static final int QUESTIONS = 2;

    private final DocumentService documents;
    private final EnquiryRepository enquiries;
    private final AnsweredQuestions answered;

    /** A question with the passages that are closest to it, the best first. */
    public record Suggestion(String question, List<Passage> passages) {}

    private record Question(String words, @Nullable PlaceId place) {}

    /** Searches the documents that hold at a place; the common ones if it is null. Returns empty if no passage has a word of the question. */
    public Mono<Suggestion> forQuestion(String question, @Nullable PlaceId place) {
        return documents
                .searchAt(place, PASSAGES, index -> index.closest(question, PASSAGES))
                .map(passages -> new Suggestion(question, passages))
                .filter(suggestion -> !suggestion.passages.isEmpty());
    }

    /**
     * Suggests passages for a resident's latest questions that wait for staff.
     *
     * @param tickets the open ones that the user works on
     * @param toStaff what the resident has written while staff have the conversation, the latest first
     * @param home the resident's; null if it is unknown
     */
    public Flux<Suggestion> forConversation(Flux<Ticket> tickets, List<String> toStaff, @Nullable PlaceId home) {
        return documents
                .indexes()
                .filter(indexes -> !indexes.owners().isEmpty())
                .flatMapMany(any -> Flux.fromIterable(toStaff)
                        .filter(PassageSuggestions::asks)
                        .map(words -> new Question(PersonalData.remove(words), home))
                        .concatWith(tickets.concatMap(ticket -> questionsOn(ticket)
                                .map(words -> new Question(PersonalData.remove(words), ticket.place())))))
                .distinct(Question::words)
                .take(QUESTIONS)
                .concatMap(asked -> forQuestion(asked.words, asked.place));
    }

    /** A question that the bot passes on opens an enquiry, joins a ticket, or stays in the words of a report. */
    private Flux<String> questionsOn(Ticket ticket) {
        String enquiry = answered.questionOf(ticket);
        String first = enquiry.isEmpty() && Vocabulary.SHIPPED.asksForCost(ticket.words()) ? ticket.words() : enquiry;
        return enquiries
                .notesOn(List.of(ticket.id().value()))
                .filter(note -> !note.result())
                .map(EnquiryRepository.Note::text)
                .filter(PassageSuggestions::asks)
                .concatWithValues(first)
                .filter(words -> !words.isEmpty());
    }

    private static boolean asks(String words) {
        return Vocabulary.SHIPPED.isQuestion(words) && Vocabulary.SHIPPED.namesSubject(words);
    }
}
