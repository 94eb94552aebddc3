package org.bandeng.ticket.chat;

import java.time.Clock;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.chinese.Clauses;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.command.FollowUpCommand.Schedule;
import org.bandeng.interpreter.command.ToResident;
import org.bandeng.nlu.time.VisitTimeReader;
import org.bandeng.notification.Notice;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Takes an assignee's bare hour as the answer to the resident's question. By itself, 八点半 would propose tonight. */
@Component
@RequiredArgsConstructor
class AskedHours {

    private static final int LONGEST_BARE_HOUR = 10;

    private final ColleagueWords colleagueWords;
    private final AppointmentService appointments;
    private final AppointmentReplies replies;
    private final Clock clock;

    /**
     * Proposes the hour on the day that the resident has asked about. If they have named none, the words reach them as they are,
     * because the day would be a guess. Returns empty for any other words, and without a question.
     */
    Mono<Notice> answer(Schedule command, Ticket ticket, Actor actor, String words) {
        boolean bare = command.time() != null
                && !command.ticket().visit().hasTime()
                && words.length() <= LONGEST_BARE_HOUR
                && ChineseDates.find(words, LocalDate.now(clock)).isEmpty()
                && ToResident.isImpersonal(words);
        return (bare ? colleagueWords.questionTo(actor, ticket).next() : Mono.<TicketEvent>empty())
                .flatMap(question -> onDayOf(question, words)
                        .map(time -> appointments
                                .propose(ticket.number(), actor, time, words)
                                .flatMap(result -> replies.after(result, actor)))
                        .orElseGet(() -> colleagueWords
                                .send(words, ticket, actor)
                                .map(sent -> Notice.of("note-passed-on")
                                        .with("ticket.number", sent.number())
                                        .with("ticket.title", sent.title()))));
    }

    private Optional<Appointment> onDayOf(TicketEvent question, String hour) {
        LocalDate asked = LocalDate.ofInstant(question.at(), clock.getZone());
        // 明天几点来？后天我不在 also names a day that is ruled out.
        return Clauses.of(question.note()).stream()
                .filter(QuestionForms::isQuestion)
                .flatMap(clause -> ChineseDates.find(clause, asked).stream())
                .findFirst()
                .flatMap(day -> VisitTimeReader.read(
                        LocalDateTime.now(clock),
                        "%d月%d日%s".formatted(day.getMonthValue(), day.getDayOfMonth(), hour),
                        null))
                .map(time -> Appointment.of(time.from(), time.to(), clock.getZone()));
    }
}
