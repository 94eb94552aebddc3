package org.bandeng.ticket.chat;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.Markup;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.interpreter.command.ToResident;
import org.bandeng.nlu.time.VisitTimeReader;
import org.bandeng.notification.Notice;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Confidentiality;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.notification.TicketViewers;
import org.bandeng.ticket.staff.MentionException;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Keeps what a colleague says about a job as an internal note, unless it is meant for the resident. One tap passes a note on. */
@Component
@RequiredArgsConstructor
class ColleagueWords implements ChatFeature {

    static final String NOTED = "noted-internally";

    private final StaffRepository staff;
    private final TicketRepository tickets;
    private final TicketService ticketService;
    private final TicketViewers viewers;
    private final Transcript transcript;
    private final Clock clock;

    /** Returns the words as the resident gets them; empty if they are internal. */
    Mono<String> forResident(String words, Ticket ticket, Actor author, MessageContext context) {
        // The answer to 是谁家的狗 tells of a neighbour, so such words and confidential tickets always need the tap.
        boolean confidential = Confidentiality.of(context.release().scripts()).covers(ticket);
        boolean mayAnswer = !confidential
                && onlyAnswers(words)
                && !QuestionForms.isQuestion(words)
                && ToResident.isImpersonal(words);
        return Mono.justOrEmpty(ToResident.wordsOf(words))
                // A second clause may be an aside: 告诉住户我明天去，别说是老王家的.
                .filter(meant -> !confidential || Clauses.of(meant).size() == 1)
                .switchIfEmpty(Mono.just(words).filter(any -> mayAnswer).filterWhen(any -> isAsked(ticket, author)))
                .filter(meant -> !ToResident.asksForSecrecy(meant) && !ticket.isHandedOver());
    }

    /**
     * No clause may resemble shop talk. That often follows the answer, as in 不一样，库底子凑合贴, so a further clause must also speak
     * of 我 or 您, or name a time.
     */
    private boolean onlyAnswers(String words) {
        List<String> clauses = Clauses.of(words);
        return clauses.stream().allMatch(clause -> JobText.about("", "", clause).isPlainAnswer())
                && clauses.stream()
                        .skip(1)
                        .allMatch(clause -> Stream.of("我", "您", "你").anyMatch(clause::contains) || namesTime(clause));
    }

    private boolean namesTime(String clause) {
        // A bare hour is read only with a day, and any will do.
        LocalDateTime now = LocalDateTime.now(clock);
        return VisitTimeReader.read(now, clause, now.plusDays(1)).isPresent();
    }

    private Mono<Boolean> isAsked(Ticket ticket, Actor assignee) {
        return questionTo(assignee, ticket)
                .any(question -> question.at().plus(KnownTicket.ONE_TALK).isAfter(clock.instant()));
    }

    /** Returns the reporter's questions to this assignee, after which nobody else has said or done anything on the ticket. */
    Flux<TicketEvent> questionTo(Actor assignee, Ticket ticket) {
        return tickets.history(ticket)
                .filter(event -> event.actor().kind() != Actor.Kind.SYSTEM)
                .collectList()
                .flatMapIterable(List::reversed)
                .takeWhile(event -> event.actor().kind() == Actor.Kind.RESIDENT)
                .filter(event -> Objects.equals(event.ticket().assignee(), assignee.staff())
                        && event.at().plus(Subject.OURS).isAfter(clock.instant())
                        && asks(event));
    }

    /** A proposed time counts as the question whether it suits. */
    private static boolean asks(TicketEvent event) {
        return event.cause() == ChangeReason.VISIT_PROPOSED
                || (event.action() == TicketAction.ADD
                        && QuestionForms.isQuestion(event.note())
                        && !QuestionForms.isProtest(event.note()));
    }

    Mono<Ticket> send(String words, Ticket ticket, Actor author) {
        return ticketService.change(
                ticket.number(),
                TicketCommand.of(TicketAction.NOTE, author, words).because(ChangeReason.MESSAGE));
    }

    Mono<Ticket> note(String words, Ticket ticket, Actor author) {
        return ticketService.change(
                ticket.number(),
                TicketCommand.of(TicketAction.NOTE, author, words).inPrivate());
    }

    /** Keeps the words of a confirmed step, unless the question about it has kept them. */
    Mono<Void> noteOnce(String words, Ticket ticket, Actor author) {
        return tickets.history(ticket)
                .takeLast(2)
                .any(event -> event.isPrivate() && event.note().equals(Markup.strip(words)))
                .flatMap(kept ->
                        kept ? Mono.empty() : note(words, ticket, author).then());
    }

    /** Names the note that a ticket has just got, so that a tap on an earlier receipt cannot send a later note. */
    static String referenceTo(Ticket noted) {
        return noted.number() + "-" + noted.version();
    }

    static Notice receipt(Ticket noted) {
        return about(NOTED, noted).with("number", referenceTo(noted));
    }

    @Override
    public List<ChatCommand> commands() {
        return List.of(ChatCommand.exact(
                "pass-note-on",
                ChatCommand.Reader.matching("转给(?:居民|住户) ?((?:[0-9]{2,15}(?:-[0-9]{1,6})?)?)"),
                (said, context) ->
                        staff.findByResident(context.sender()).flatMap(member -> passOn(said.words(), member, context)),
                ChatCommand.Flag.STAFF));
    }

    private Mono<Notice> passOn(String reference, StaffMember member, MessageContext context) {
        return findNotes(reference, member)
                // After further words, a bare command may mean those, and must not send an earlier secret.
                .filterWhen(note -> reference.contains("-")
                        ? Mono.just(true)
                        : transcript
                                .saidMoreAfter(context.sender(), context.messageId(), note.at())
                                .map(more -> !more))
                .sort(Comparator.comparingLong(TicketEvent::id).reversed())
                .collectList()
                // One message may have left notes on two jobs, and a bare command does not say whose resident is meant.
                .filter(notes -> notes.stream()
                                .map(note -> note.ticket().id())
                                .distinct()
                                .count()
                        == 1)
                .map(notes -> notes.get(0))
                .filter(note -> !note.ticket().isHandedOver())
                .flatMap(note -> tickets.find(note.ticket().id())
                        .flatMap(ticket -> viewers.actorOf(member, ticket)
                                .flatMap(author -> wasSent(note)
                                        .flatMap(sent -> sent ? Mono.just(ticket) : send(note.note(), ticket, author)))
                                .map(sent -> about("note-passed-on", sent))))
                .onErrorComplete(IllegalTicketActionException.class)
                .onErrorReturn(MentionException.class, Notice.of("work-appointment-mention"))
                .defaultIfEmpty(Notice.of("note-not-passed-on"));
    }

    /** Without the whole reference, these are the notes that the colleague has just written. */
    Flux<TicketEvent> findNotes(String reference, StaffMember member) {
        Flux<Ticket> jobs = reference.isEmpty()
                ? tickets.assignedTo(member.id())
                : Mono.justOrEmpty(TicketNumber.parse(reference.split("-", -1)[0]))
                        .flatMapMany(tickets::byNumber);
        Instant recently = clock.instant().minus(KnownTicket.ONE_TALK);
        boolean whole = reference.contains("-");
        return jobs.filter(job -> whole || job.updatedAt().isAfter(recently))
                // A transaction has one connection, so each query must end before the next begins.
                .collectList()
                .flatMapIterable(all -> all)
                .concatMap(tickets::history)
                .filter(event -> event.action() == TicketAction.NOTE
                        && event.isPrivate()
                        && event.cause() == null
                        && member.id().equals(event.actor().staff()))
                .filter(note -> whole
                        ? referenceTo(note.ticket()).equals(reference)
                        : note.at().isAfter(recently))
                .collectList()
                .flatMapIterable(all -> all);
    }

    /** Sends words that he has chosen to pass on, unless they are the last that the resident was sent. */
    Mono<Ticket> sendOnce(String words, Ticket ticket, Actor author) {
        return tickets.history(ticket)
                .takeLast(1)
                .any(last -> last.cause() == ChangeReason.MESSAGE && last.note().equals(words))
                .flatMap(sent -> sent ? Mono.just(ticket) : send(words, ticket, author));
    }

    private Mono<Boolean> wasSent(TicketEvent note) {
        return tickets.history(note.ticket())
                .any(later -> later.version() > note.version()
                        && later.cause() == ChangeReason.MESSAGE
                        && later.note().equals(note.note()));
    }

    private static Notice about(String name, Ticket ticket) {
        return Notice.of(name).with("ticket.number", ticket.number()).with("ticket.title", ticket.title());
    }
}
