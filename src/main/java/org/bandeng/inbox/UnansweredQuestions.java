package org.bandeng.inbox;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.Owner;
import org.bandeng.community.OwnerRepository;
import org.bandeng.community.Owners;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.nlu.passage.Vocabulary;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.nlu.question.QuestionSubject;
import org.bandeng.ticket.EnquiryRepository;
import org.bandeng.ticket.EnquiryRepository.Note;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Collects the questions that the bot has passed on to staff, and groups those that ask the same. */
@Component
@RequiredArgsConstructor
public class UnansweredQuestions {

    public static final Duration PERIOD = Duration.ofDays(90);

    private static final int MOST_TICKETS = 1_000;
    private static final int MOST_WORDINGS = 8;
    private static final int LONGEST_WORDING = 100;

    private final EnquiryRepository enquiries;
    private final Transcript transcript;
    private final AnsweredQuestions answered;
    private final AccessService access;
    private final OwnerRepository owners;
    private final Clock clock;

    /**
     * A question on a ticket.
     *
     * @param words without personal data
     * @param reply what staff answered; empty if they have not yet
     */
    public record Asked(
            String words, String reply, TicketNumber ticket, ResidentId resident, Instant at, Owner estate) {}

    /** The times that one question was asked, the latest first. */
    public record Group(List<Asked> asked) {

        public Asked latest() {
            return asked.get(0);
        }

        /** Returns how many residents have asked it. */
        public long count() {
            return asked.stream().map(Asked::resident).distinct().count();
        }

        public List<String> wordings() {
            return asked.stream()
                    .map(Asked::words)
                    .distinct()
                    .limit(MOST_WORDINGS)
                    .toList();
        }

        /** Returns the wordings as an entry of the FAQ, with the latest reply. */
        public AnsweredQuestions.Answered entry() {
            return new AnsweredQuestions.Answered(
                    String.join("\n", wordings()),
                    asked.stream()
                            .map(Asked::reply)
                            .filter(reply -> !reply.isEmpty())
                            .findFirst()
                            .orElse(""));
        }
    }

    /** Returns the questions on the tickets that the user may read, the latest first. */
    public Flux<Asked> recent(StaffUser user) {
        return access.visibilityOf(user)
                .flatMap(visibility -> enquiries
                        .openedSince(clock.instant().minus(PERIOD), MOST_TICKETS)
                        .filter(visibility::mayWorkOn)
                        .collectList())
                .flatMap(tickets -> owners.current().flatMap(all -> questionsOn(tickets, all)))
                .flatMapIterable(all -> all);
    }

    private Mono<List<Asked>> questionsOn(List<Ticket> tickets, Owners all) {
        List<Long> ids = tickets.stream().map(ticket -> ticket.id().value()).toList();
        return enquiries
                .notesOn(ids)
                .collectMultimap(Note::ticketId)
                .zipWith(
                        transcript.lastTypedOn(ids),
                        (notes, messages) -> tickets.stream()
                                .flatMap(ticket -> questionsOn(
                                        ticket,
                                        notes.getOrDefault(ticket.id().value(), List.of()),
                                        messages,
                                        estateOf(ticket, all)))
                                .toList());
    }

    /** Returns everybody if the estate is unknown, or the only one. */
    private static Owner estateOf(Ticket ticket, Owners all) {
        return all.at(all.directory().hasSeveralEstates() ? all.placeWithId(ticket.place()) : null)
                .getFirst();
    }

    /** A second question joins the open enquiry as a note. The reply is offered for both, and staff see whether it fits. */
    private Stream<Asked> questionsOn(Ticket ticket, Collection<Note> notes, Map<Long, String> messages, Owner estate) {
        // Of a message and a result, the shorter one mostly says only 已答复.
        String reply = notes.stream()
                .filter(Note::result)
                .map(Note::text)
                .filter(text -> text.length()
                        >= messages.getOrDefault(ticket.id().value(), "").length())
                .findFirst()
                .orElse(messages.getOrDefault(ticket.id().value(), ""));
        Stream<String> added = notes.stream()
                .filter(note -> !note.result())
                .map(note -> PersonalData.remove(note.text()))
                .filter(text -> Vocabulary.SHIPPED.isQuestion(text) && Vocabulary.SHIPPED.namesSubject(text));
        return Stream.concat(Stream.of(answered.questionOf(ticket)), added)
                .map(words -> words.replace('\n', ' ').strip())
                .filter(words -> !words.isEmpty() && words.length() <= LONGEST_WORDING)
                .map(words -> new Asked(words, reply, ticket.number(), ticket.resident(), ticket.openedAt(), estate));
    }

    /** Groups the questions of each estate, the most frequent first. */
    public static List<Group> group(List<Asked> questions) {
        Map<QuestionSubject, List<Asked>> groups = new LinkedHashMap<>();
        for (Asked asked : questions) {
            QuestionSubject subject = QuestionSubject.of(asked.words);
            QuestionSubject first =
                    groups.keySet().stream().filter(subject::isLike).findFirst().orElse(subject);
            groups.computeIfAbsent(first, key -> new ArrayList<>()).add(asked);
        }
        return groups.values().stream()
                .flatMap(alike -> alike.stream()
                        .collect(Collectors.groupingBy(Asked::estate, LinkedHashMap::new, Collectors.toList()))
                        .values()
                        .stream())
                .map(Group::new)
                .sorted(Comparator.comparingLong(Group::count).reversed())
                .toList();
    }
}
