package org.bandeng.ticket.volunteer.chat;

import static org.bandeng.conversation.command.ChatCommand.Flag.PICTURES;
import static org.bandeng.conversation.command.ChatCommand.Flag.SPOKEN;
import static org.bandeng.notification.ChatQuestion.Type.TEXT;
import static org.bandeng.ticket.volunteer.VolunteerAssignment.Status.ASKED;
import static org.bandeng.ticket.volunteer.VolunteerAssignment.Status.DECLINED;
import static org.bandeng.ticket.volunteer.VolunteerAssignment.Status.DONE;
import static org.bandeng.ticket.volunteer.VolunteerAssignment.Status.TAKEN;

import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.ChineseNumerals;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.SharedCharacters;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatCommand.Arguments;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.volunteer.VolunteerAssignment;
import org.bandeng.ticket.volunteer.VolunteerRepository;
import org.bandeng.ticket.volunteer.VolunteerService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Lets residents offer a skill, take a request and say how it went. */
@Component
@RequiredArgsConstructor
class VolunteerCommands implements ChatFeature {

    private static final Pattern DURATION = Pattern.compile("([0-9]{1,3}|[一二两三四五六七八九十]{1,3})?个?(半|\\.5)?个?(小时|钟头|分钟)");

    private static final Pattern WISH =
            Pattern.compile("^(?:[^,，\\s]{0,10}(?:志愿者|能人)(?:报名)?[吗啊]?|我(?=[会是懂]))[:：,，。?？\\s]*");

    private static final String JOIN = "volunteer-join";
    private static final String LEAVE = "volunteer-leave-confirm";

    private final VolunteerService service;
    private final VolunteerRepository volunteers;
    private final TicketRepository tickets;
    private final Attachments attachments;

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.learned("volunteer-offer", this::wish),
                ChatCommand.of(
                        JOIN,
                        (said, context) -> YesNo.isYes(said.words())
                                ? offer(new Arguments(0, said.comment(), ""), context)
                                : Mono.just(Notice.of("volunteer-unchanged")).filter(any -> YesNo.isNo(said.words())),
                        SPOKEN),
                ChatCommand.of(
                        "volunteer-skills",
                        (said, context) -> context.isReport(said.words()) ? Mono.empty() : offer(said, context)),
                ChatCommand.learned(
                        "volunteer-leave",
                        (said, context) -> context.isListed("volunteer-leave", said.words())
                                ? leave(context)
                                : Mono.just(Notice.of(LEAVE)
                                                .asking(ChatQuestion.choice(LEAVE, 0)
                                                        .asFollowUp()))
                                        .filterWhen(any -> volunteers.isOffered(context.sender()))),
                ChatCommand.of(
                        LEAVE,
                        (said, context) -> said.option() == 1 && said.comment().isEmpty()
                                ? leave(context)
                                : Mono.just(Notice.of("volunteer-unchanged")),
                        ChatCommand.Flag.STRICT),
                ChatCommand.learned(GeneralCommand.Feature.OWN_TASK, this::namedTask),
                ChatCommand.of(VolunteerService.TASK + ChatCommand.REMARK, this::noteOnTask, SPOKEN),
                ChatCommand.learned("volunteer-list", this::open),
                ChatCommand.of(
                        VolunteerService.REQUEST,
                        (arguments, context) ->
                                about(arguments, context, (ticket, own) -> answer(ticket, own, arguments))),
                ChatCommand.of(
                        VolunteerService.TASK,
                        (arguments, context) ->
                                about(arguments, context, (ticket, own) -> report(ticket, own, arguments, context)),
                        PICTURES),
                ChatCommand.of(VolunteerService.REQUEST + ChatCommand.REMARK, this::replyInWords, SPOKEN),
                ChatCommand.forNotes(VolunteerService.REQUEST, this::replyInWords),
                ChatCommand.forNotes(VolunteerService.TASK, this::noteOnTask));
    }

    /** No guess makes a volunteer, so words that do not begin with a listed phrase are asked about. */
    private Mono<Notice> wish(Arguments said, MessageContext context) {
        String skills = skillsIn(said.words());
        return skills.length() < 2
                        || context.isListed(
                                "volunteer-offer",
                                Clauses.itemized(said.words()).get(0))
                ? offer(new Arguments(0, skills, ""), context)
                : Mono.just(Notice.of(JOIN)
                        .with("text", skills)
                        .asking(ChatQuestion.of(TEXT, JOIN, 0).withContext(skills)));
    }

    private Mono<Notice> leave(MessageContext context) {
        return volunteers.remove(context.sender()).map(left -> Notice.of("volunteer-left"));
    }

    /** A job stays the subject of the words that name its thing, however much they sound like a report. */
    private Mono<Notice> namedTask(Arguments said, MessageContext context) {
        return volunteers
                .assignmentsOf(context.sender())
                .filter(own -> own.status() == TAKEN)
                .concatMap(own -> Mono.justOrEmpty(own.ticketNumber()).flatMap(tickets::byNumber))
                .filter(ticket ->
                        ticket.status().isOpen() && SharedCharacters.sharedWords(said.words(), ticket.words()) > 0)
                .next()
                .flatMap(ticket -> noteOnTask(new Arguments(ticket.number().value(), said.words(), ""), context));
    }

    /** The common fallback: the assignee gets the words, and the volunteer says with one word whether the job is done. */
    private Mono<Notice> noteOnTask(Arguments said, MessageContext context) {
        return about(
                said,
                context,
                (ticket, own) -> note(ticket, own, said)
                        .map(noted ->
                                own.status() == TAKEN ? VolunteerService.task("volunteer-task-noted", ticket) : noted));
    }

    /** Words that do not plainly agree reach the assignee, and the request stays open. */
    private Mono<Notice> replyInWords(Arguments said, MessageContext context) {
        return about(said, context, (ticket, own) -> {
            if (own.status() != ASKED) {
                return note(ticket, own, said);
            }
            return Agreement.isIn(said.words()) && !context.isQuestion(said.words())
                    ? answer(ticket, own, new Arguments(said.number(), "1", ""))
                            .delayUntil(taken -> noteAfterTaking(ticket, said, context))
                    : note(ticket, own, said)
                            .map(noted -> Notice.of("volunteer-asked-again")
                                    .asConfidential()
                                    .asking(Objects.requireNonNull(
                                            VolunteerService.request(ticket).question())));
        });
    }

    /** The assignee needs the 晚上 of 我晚上过去. */
    private Mono<Notice> noteAfterTaking(Ticket ticket, Arguments said, MessageContext context) {
        return about(said, context, (same, own) -> own.status() == TAKEN ? note(ticket, own, said) : Mono.empty());
    }

    private Mono<Notice> note(Ticket ticket, VolunteerAssignment own, Arguments said) {
        return ticket.status().isOpen()
                ? service.report(ticket, own, own.status(), "volunteer-note-added", said.words(), 0)
                        .thenReturn(Notice.of("volunteer-noted").asConfidential())
                : Mono.empty();
    }

    /** Returns what the resident says besides the wish to volunteer. */
    private static String skillsIn(String words) {
        return WISH.matcher(words).replaceFirst("");
    }

    private Mono<Notice> offer(Arguments arguments, MessageContext context) {
        return arguments.words().length() < 2
                ? Mono.just(Notice.of("volunteer-skills").asking(ChatQuestion.of(TEXT, "volunteer-skills", 0)))
                : volunteers
                        .offer(context.sender(), context.homeName(), arguments.words())
                        .thenReturn(Notice.of("volunteer-offered").with("text", arguments.words()));
    }
    /** Shows what a template message could only announce. */
    private Mono<Notice> open(Arguments arguments, MessageContext context) {
        return volunteers
                .assignmentsOf(context.sender())
                .filter(own -> own.status() == ASKED || own.status() == TAKEN)
                .concatMap(own -> Mono.justOrEmpty(own.ticketNumber())
                        .flatMap(tickets::byNumber)
                        .filter(ticket -> ticket.status().isOpen())
                        .map(ticket -> own.status() == ASKED
                                ? VolunteerService.request(ticket)
                                : VolunteerService.task(VolunteerService.TASK, ticket)))
                .next()
                .defaultIfEmpty(Notice.of("volunteer-nothing"));
    }

    private Mono<Notice> about(
            Arguments arguments, MessageContext context, BiFunction<Ticket, VolunteerAssignment, Mono<Notice>> action) {
        return volunteers
                .assignmentsOf(context.sender())
                .filter(own -> own.ticketNumber() != null && own.ticketNumber().value() == arguments.number())
                .next()
                .flatMap(own -> Mono.justOrEmpty(own.ticketNumber())
                        .flatMap(tickets::byNumber)
                        .flatMap(ticket -> action.apply(ticket, own)));
    }

    private Mono<Notice> answer(Ticket ticket, VolunteerAssignment own, Arguments arguments) {
        return arguments.option() == 1
                ? service.take(ticket, own)
                        .map(taken -> taken
                                ? VolunteerService.task(VolunteerService.TASK, ticket)
                                : Notice.of("volunteer-late"))
                : decline(ticket, own, arguments);
    }

    private Mono<Notice> decline(Ticket ticket, VolunteerAssignment own, Arguments arguments) {
        return service.report(ticket, own, DECLINED, "volunteer-note-declined", arguments.comment(), 0)
                .thenReturn(Notice.of("volunteer-declined"));
    }

    private Mono<Notice> report(Ticket ticket, VolunteerAssignment own, Arguments arguments, MessageContext context) {
        Long photo = context.media();
        if (context.isReport(arguments.words())
                || own.status() != TAKEN && own.status() != DONE
                || arguments.words().isEmpty() && !ticket.status().isOpen()) {
            return Mono.empty();
        }
        ChatQuestion more = ChatQuestion.of(TEXT, VolunteerService.TASK, arguments.number());
        if (photo != null && arguments.words().isEmpty()) {
            return attachments
                    .attachMedia(context.sender(), List.of(photo), ticket.id().value())
                    .thenReturn(
                            own.status() == DONE
                                    ? Notice.of("volunteer-noted").asking(more)
                                    : Notice.of("volunteer-photo")
                                            .asking(ChatQuestion.choice(VolunteerService.TASK, arguments.number())));
        }
        return switch (arguments.option()) {
            case 1, 2 ->
                service.report(
                                ticket,
                                own,
                                DONE,
                                arguments.option() == 1 ? "volunteer-note-done" : "volunteer-note-problem",
                                arguments.comment(),
                                minutes(arguments.comment()))
                        .then(attachments.mediaOf(ticket.id().value()).hasElements())
                        .map(shown -> arguments.option() == 2 || own.needsPhoto() && !shown
                                ? Notice.of("volunteer-photo-wanted").asking(more)
                                : Notice.of("volunteer-noted"));
            case 3 -> decline(ticket, own, arguments);
            default ->
                service.report(
                                ticket,
                                own,
                                own.status(),
                                "volunteer-note-added",
                                arguments.words(),
                                minutes(arguments.words()))
                        .thenReturn(Notice.of("volunteer-noted").asking(more));
        };
    }

    private static int minutes(String words) {
        Matcher time = DURATION.matcher(words);
        if (!time.find()) {
            return 0;
        }
        int count = time.group(1) == null ? 0 : ChineseNumerals.parse(time.group(1));
        return time.group(3).equals("分钟") ? count : count * 60 + (time.group(2) == null ? 0 : 30);
    }
}
