package org.bandeng.ticket.chat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;
import lombok.With;
import org.bandeng.community.Organisations;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Variable;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.Resolution;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketCorrections;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.Proposal;
import org.bandeng.ticket.routing.Deadlines;
import org.bandeng.ticket.routing.Routing;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

/** Formats a ticket's status, responsible office and deadline. Deadlines are exact, except in {@link #forResidents}. */
@Component
@RequiredArgsConstructor(access = AccessLevel.PRIVATE)
public class TicketFormatter {

    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyy年M月d日 HH:mm");
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("M月d日");
    private static final DateTimeFormatter DAY_OF_OTHER_YEAR = DateTimeFormatter.ofPattern("yyyy年M月d日");

    /** Whoever asks this soon after reporting has not been kept waiting. */
    private static final Duration FRESH_FOR = Duration.ofMinutes(30);

    private final PublishedDialogs dialogs;
    private final Clock clock;
    private final boolean spoken;

    /** Hides the names of estates, so that nobody in 大坑村 is said to have reported a pothole. */
    @With
    private final UnaryOperator<String> nameMask;

    @Autowired
    public TicketFormatter(PublishedDialogs dialogs, Clock clock) {
        this(dialogs, clock, false, UnaryOperator.identity());
    }

    /** Returns a formatter that words deadlines as a person would say them: 明天上午. */
    public TicketFormatter forResidents() {
        return new TicketFormatter(dialogs, clock, true, nameMask);
    }

    public EnglishTicketFormatter inEnglish(PlaceDirectory directory) {
        return new EnglishTicketFormatter(dialogs.notices(), directory, clock.getZone());
    }

    /** Returns the status text, such as 已派单, or the resolution of a closed ticket. */
    public static String status(Ticket ticket, NotificationTexts texts) {
        return texts.render("status-" + statusCode(ticket), Map.of());
    }

    /** Returns the status text for staff and the public. Unlike a reporter, they are not asked to rate a resolved ticket. */
    public static String plainStatus(Ticket ticket, NotificationTexts texts) {
        return ticket.status() == TicketStatus.RESOLVED
                ? texts.render("status-resolved-plain", Map.of())
                : status(ticket, texts);
    }

    static String statusCode(Ticket ticket) {
        Resolution resolution = ticket.outcome();
        return ticket.status() == TicketStatus.CLOSED && resolution != null
                ? resolution.code()
                : ticket.status().code();
    }

    /** Returns the status with office and deadline: 已派单，等待接单，幸福里物业服务中心最晚今天17:30接单. */
    public String statusWithDeadline(Ticket ticket, NotificationTexts texts) {
        return statusWithDeadline(ticket, ticket.office(), texts);
    }

    private String statusWithDeadline(Ticket ticket, String office, NotificationTexts texts) {
        Map<String, String> values = notificationVariables(ticket);
        values.put("ticket.office", office);
        String until = switch (ticket.status()) {
            case OPENED, DISPATCHED -> "until-accepted";
            case ACCEPTED, IN_PROGRESS -> "until-resolved";
            case WAITING -> "until-continued";
            case RESOLVED, CLOSED, WITHDRAWN, MERGED -> "";
        };
        return until.isEmpty()
                ? status(ticket, texts)
                : status(ticket, texts) + texts.render(until, with(values, "next", next(ticket, texts)));
    }

    /** Returns the text that names the next escalation level, or an empty string at the highest level. */
    private String next(Ticket ticket, NotificationTexts texts) {
        return dialogs.release()
                .config(Routing.class)
                .nextWhenLate(ticket.level())
                .map(level ->
                        texts.render("until-next", Map.of("next", texts.render("level-" + level.code(), Map.of()))))
                .orElse("");
    }

    private static Map<String, String> with(Map<String, String> facts, String name, String value) {
        facts.put(name, value);
        return facts;
    }

    /** Formats a ticket in one sentence, for readers who may know its number. It has no full stop, because scripts add theirs. */
    private String line(Ticket ticket, String office, NotificationTexts texts) {
        String subject = subject(ticket);
        // Staff know a job by the category that their pushes name.
        String title = subject.isEmpty() || !spoken ? ticket.title() : subject;
        return "编号 %s，%s".formatted(ticket.number(), line(ticket, title, ticket.placeText(), office, texts))
                + visit(ticket, texts);
    }

    /** The summary also has the answer to the question what is wrong. Later additions do not count, and after a correction, it is not known which thing is meant. */
    private String subject(Ticket ticket) {
        return dialogs.scripts()
                .named(ticket.category())
                .filter(_ -> !ticket.summary().contains(TicketCorrections.CORRECTION))
                .map(script -> script.head().subjects())
                .filter(subjects -> !subjects.names().isEmpty())
                .map(subjects ->
                        subjects.firstIn(nameMask.apply(ticket.summary().split("；", 2)[0])))
                .orElse("");
    }

    /** Returns the words about the visit that follow a status; empty if the ticket has ended or no time was named. */
    public String visit(Ticket ticket, NotificationTexts texts) {
        Appointment agreed = ticket.appointment();
        Proposal named = ticket.proposal();
        Proposal proposal = named == null || named.time().isOver(clock.instant()) ? null : named;
        if (agreed != null && ticket.status().isOpen() && (proposal == null || !agreed.isOver(clock.instant()))) {
            return texts.render("appointment-line", Map.of("text", agreed.text(clock)));
        }
        return proposal == null
                ? ""
                : texts.render(
                        "appointment-line-" + proposal.side().code(),
                        Map.of("text", proposal.time().text(clock)));
    }

    /**
     * Formats a ticket for a neighbour. It shows neither the number nor any of the reporter's words, only the script's names for
     * what they reported.
     *
     * @param place the place without the flat
     */
    String lineForNeighbour(Ticket ticket, String place, DialogRelease release) {
        Set<String> subjects = release.scripts()
                .named(ticket.category())
                .map(script -> script.head().subjects().namedIn(ticket.words()))
                .orElse(Set.of());
        String title = subjects.isEmpty() ? ticket.title() : String.join("、", subjects);
        return line(ticket, title, place, ticket.office(), release.notices());
    }

    private String line(Ticket ticket, String title, String place, String office, NotificationTexts texts) {
        return texts.render(
                place.isEmpty() ? "ticket-line-no-place" : "ticket-line",
                Map.of(
                        "title",
                        title,
                        "place",
                        place,
                        "time",
                        day(LocalDate.ofInstant(ticket.openedAt(), clock.getZone())),
                        "ticket.status",
                        statusWithDeadline(ticket, office, texts)));
    }

    private String day(LocalDate day) {
        boolean thisYear = day.getYear() == LocalDate.now(clock).getYear();
        return day.format(thisYear ? DAY : DAY_OF_OTHER_YEAR);
    }

    /** Formats as many tickets as fit in one WeChat message, keeping their order. */
    List<Candidate> candidates(List<Ticket> tickets, NotificationTexts texts) {
        List<Candidate> listed = new ArrayList<>();
        int length = 0;
        for (Ticket ticket : tickets) {
            Candidate candidate = new Candidate(ticket.number().toString(), line(ticket, ticket.office(), texts));
            length += candidate.name().length() + 1;
            if (length > Variable.MAX_LIST_LENGTH) {
                break;
            }
            listed.add(candidate);
        }
        return listed;
    }

    /**
     * Returns the script variables that the ticket itself holds. The outcome of an action, such as {@code FindTicket}, also has
     * {@code ticket.assignee}, and its {@code ticket.late} stays true after an escalation.
     */
    public Map<String, String> scriptVariables(Ticket ticket, NotificationTexts texts, Organisations organisations) {
        Instant now = clock.instant();
        Routing routing = dialogs.release().config(Routing.class);
        Map<String, String> values = new HashMap<>();
        values.put("ticket.number", ticket.number().toString());
        values.put("ticket.office", ticket.office());
        values.put("ticket.spoken_office", office(ticket, texts));
        values.put("ticket.title", ticket.title());
        values.put("ticket.category", ticket.category());
        values.put("ticket.subject", subject(ticket));
        values.put("ticket.place", ticket.placeText());
        ticket.parking().fields().forEach(field -> values.put("ticket." + field.getKey(), field.getValue()));
        values.put("ticket.status", ticket.status().code());
        values.put("ticket.due", due(ticket));
        values.put("ticket.done", deadline(doneBy(ticket, organisations)));
        values.put("ticket.today", String.valueOf(ticket.isForToday()));
        values.put("ticket.unattended", String.valueOf(isUnattended(ticket, routing)));
        values.put("ticket.assignee", "");
        values.put("ticket.cost", routing.answer(ticket.category(), Routing.Answers::cost));
        values.put("ticket.be_at_home", routing.answer(ticket.category(), Routing.Answers::beAtHome));
        values.put("ticket.late", String.valueOf(ticket.isOverdue(now)));
        values.put("ticket.fresh", String.valueOf(now.isBefore(ticket.openedAt().plus(FRESH_FOR))));
        values.put("ticket.line", line(ticket, office(ticket, texts), texts));
        return values;
    }

    /** Residents say 物业, whatever the company is called. An authority above it may have that word in its name, too. */
    private String office(Ticket ticket, NotificationTexts texts) {
        String property = texts.render("office-property", Map.of());
        return spoken
                        && !ticket.urgent()
                        && ticket.level().compareTo(Level.COMPOUND) <= 0
                        && ticket.office().contains(property)
                ? property
                : ticket.office();
    }

    /** Returns whether a matter for today has to wait for a shift on another day. */
    private boolean isUnattended(Ticket ticket, Routing routing) {
        Instant due = ticket.dueAt();
        return ticket.isForToday()
                && ticket.assignee() == null
                && due != null
                && due.isAfter(clock.instant().plus(routing.today().accept()))
                && LocalDate.ofInstant(due, clock.getZone()).isAfter(LocalDate.now(clock));
    }

    /** The limit for resolving includes the time for accepting. A hold that stops the clock may last until its end. */
    private @Nullable Instant doneBy(Ticket ticket, Organisations organisations) {
        OnHold hold = ticket.waiting();
        Instant end = ticket.dueAt();
        if (hold == null || end == null) {
            return ticket.assignment().resolveBy();
        }
        DialogRelease release = dialogs.release();
        Instant resumed = new Deadlines(release.config(Routing.class), release.calendar(), clock.getZone())
                .among(organisations)
                .resumed(ticket.assignment(), hold, ticket.countsElapsedTime(), end)
                .resolveBy();
        Instant forVisit = ticket.assignment().resolveBy();
        return resumed != null && forVisit != null && forVisit.isAfter(resumed) ? forVisit : resumed;
    }

    /** Returns the notification variables that do not depend on an event. */
    public Map<String, String> notificationVariables(Ticket ticket) {
        Map<String, String> facts = new HashMap<>();
        facts.put("ticket.number", ticket.number().toString());
        facts.put("ticket.title", ticket.title());
        facts.put("ticket.place", ticket.placeText());
        facts.put("ticket.office", ticket.office());
        facts.put("due", due(ticket));
        return facts;
    }

    /** Formats the next deadline: 今天17:30, 明天9:00, 11月30日12:00. Returns an empty string if the ticket is not open. */
    public String due(Ticket ticket) {
        return ticket.status().isOpen() ? deadline(ticket.dueAt()) : "";
    }

    private String deadline(@Nullable Instant due) {
        if (due == null || !spoken) {
            return relativeTime(due);
        }
        SpokenDeadline said =
                SpokenDeadline.of(LocalDateTime.ofInstant(due, clock.getZone()), LocalDateTime.now(clock));
        return said.weekday(LocalDate.now(clock)).orElseGet(() -> relativeDay(said.day())) + said.time();
    }

    /** Formats a time for template messages: 2019年10月1日 15:01. */
    public String timestamp(Instant instant) {
        return instant.atZone(clock.getZone()).format(STAMP);
    }

    /** Formats a time relative to today, such as 明天9:00. Returns an empty string for null. */
    public String relativeTime(@Nullable Instant instant) {
        if (instant == null) {
            return "";
        }
        ZonedDateTime time = instant.atZone(clock.getZone());
        return "%s%d:%02d".formatted(relativeDay(time.toLocalDate()), time.getHour(), time.getMinute());
    }

    private String relativeDay(LocalDate date) {
        long days = ChronoUnit.DAYS.between(LocalDate.now(clock), date);
        return days == -1 ? "昨天" : days == 0 ? "今天" : days == 1 ? "明天" : days == 2 ? "后天" : day(date);
    }
}
