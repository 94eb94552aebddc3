package org.bandeng.inbox.web;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.OpenDialogs;
import org.bandeng.conversation.Transcript;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.CannedAnswerRepository;
import org.bandeng.inbox.CorrectionOptions;
import org.bandeng.inbox.NoteRepository;
import org.bandeng.inbox.StaffReplyService;
import org.bandeng.media.MediaService;
import org.bandeng.media.MediaSource;
import org.bandeng.notification.DeliveryAttemptRepository;
import org.bandeng.notification.HomeVisitTasks;
import org.bandeng.notification.MessageQuota;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.chat.TicketFormatter;
import org.bandeng.ticket.mention.Mentions;
import org.bandeng.ui.Times;
import org.bandeng.web.StaffUser;
import org.bandeng.web.Uploads;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.http.HttpStatus;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lets staff read a resident's conversation, reply, and hand it back to the bot. */
@Controller
@RequiredArgsConstructor
public class ConversationController {

    private static final int LINES = 200;
    private static final int TICKETS = 20;

    private final ResidentRepository residents;
    private final TicketRepository tickets;
    private final AccessService access;
    private final Transcript transcript;
    private final StaffReplyService replies;
    private final MessageQuota messageQuota;
    private final DeliveryAttemptRepository attempts;
    private final MediaService media;
    private final CorrectionOptions corrections;
    private final DraftController drafts;
    private final CannedAnswerRepository answers;
    private final OpenDialogs openDialogs;
    private final TicketFormatter words;
    private final Times times;
    private final NoteRepository notes;
    private final PhoneContacts contacts;
    private final PlaceRepository places;
    private final StaffRepository staff;
    private final HomeVisitTasks homeVisits;

    /** The data of the reply form. {@code ticket} is the number of the ticket on whose page it was submitted. */
    record ReplyForm(
            @Nullable String text,
            @Nullable String ticket,
            @Nullable Long answer,
            @Nullable Boolean important,
            @Nullable Boolean keepDraft,
            @Nullable FilePart picture) {}

    @GetMapping("/inbox/residents/{id}")
    Mono<String> page(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable long id,
            @RequestParam(defaultValue = "") String problem,
            Model model) {
        model.addAttribute("problem", problem);
        model.addAttribute("categories", corrections.categories());
        model.addAttribute(
                "callable",
                staff.withAccounts()
                        .filter(member -> !member.id().equals(user.id()) && member.role() != StaffMember.Role.VIEWER)
                        .map(StaffMember::name));
        model.addAttribute("user", user);
        model.addAttribute("tickets", access.visibilityOf(user).flatMapMany(visibility -> tickets.reportedBy(
                        new ResidentId(id), TICKETS)
                .filter(visibility::covers)));
        return resident(id)
                .flatMap(resident -> populateModel(user, resident, null, model))
                .thenReturn("inbox/resident");
    }

    /** Renders the conversation fragment that updates live on the resident's page and on ticket pages. */
    @GetMapping("/inbox/residents/{id}/thread")
    Mono<String> thread(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable long id,
            @RequestParam(defaultValue = "") String ticket,
            Model model) {
        model.addAttribute("beside", ticket);
        return resident(id)
                .flatMap(resident -> addThread(user, resident, model))
                .thenReturn("inbox/conversation :: update");
    }

    /**
     * Adds the conversation and the reply form's data to the model, and marks the resident's notes as read.
     *
     * @param ticket the ticket shown beside the conversation, or null
     */
    public Mono<Resident> populateModel(StaffUser user, Resident resident, @Nullable Ticket ticket, Model model) {
        Map<String, String> facts = ticket == null ? new HashMap<>() : words.notificationVariables(ticket);
        facts.put("staff.name", user.displayName());
        model.addAttribute("beside", ticket == null ? "" : ticket.number().toString())
                .addAttribute("maxLength", StaffReplyService.MAX_LENGTH)
                .addAttribute("draft", drafts.find(user.id(), resident.id()))
                .addAttribute(
                        "answers",
                        answers.findForCategory(ticket == null ? "" : ticket.category())
                                .filter(answer ->
                                        ticket != null || !answer.content().matches("(?s).*\\{(?:ticket|due).*"))
                                .map(answer -> answer.filled(facts)));
        return notes.markRead(resident.id(), user.id()).then(addThread(user, resident, model));
    }

    /**
     * Adds the messages and notes to the model. A colleague's work notifications are shown only to users who may see all
     * tickets.
     */
    private Mono<Resident> addThread(StaffUser user, Resident resident, Model model) {
        model.addAttribute("resident", resident)
                .addAttribute("times", times)
                .addAttribute("doorstep", homeVisits.findOpen(resident.id()))
                .addAttribute(
                        "reach",
                        messageQuota.statusOf(resident.id()).map(quota -> QuotaView.of(resident, quota, times)))
                .addAttribute(
                        "underWay",
                        resident.openId().isCaller() ? List.of() : openDialogs.findByResident(resident.openId()));
        return access.visibilityOf(user)
                .flatMap(visibility -> transcript
                        .latestMessages(resident.id(), visibility.scope().isEverywhere(), LINES)
                        .collectList()
                        .doOnNext(lines -> model.addAttribute("card", card(user, resident, lines))
                                .addAttribute(
                                        "items",
                                        Flux.fromIterable(lines)
                                                .map(line -> new Item(line.at(), ThreadLine.of(line, times), null))
                                                .concatWith(notes.of(resident.id(), visibility)
                                                        .map(note -> new Item(note.at(), null, note)))
                                                .sort(Comparator.comparing(Item::at)))))
                .thenReturn(resident);
    }

    /** A message or a note. */
    record Item(Instant at, @Nullable ThreadLine message, NoteRepository.@Nullable Note note) {}

    private Mono<ContactCard> card(StaffUser user, Resident resident, List<Transcript.Line> lines) {
        Instant since = Objects.requireNonNullElse(resident.withStaffSince(), Instant.MAX);
        Mono<String> owner = Flux.fromIterable(lines)
                .filter(line -> !line.at().isBefore(since))
                .mapNotNull(Transcript.Line::staff)
                .takeLast(1)
                .next()
                .filter(id -> !id.equals(user.id()))
                .flatMap(staff::find)
                .map(StaffMember::name)
                .defaultIfEmpty("");
        List<String> said = lines.stream()
                .filter(Transcript.Line::inbound)
                .map(Transcript.Line::text)
                .toList();
        return contacts.contact(resident.id())
                .flatMap(known -> access.mayCall(user, resident.id()).flatMap(mayCall -> places.directory()
                        .zipWith(
                                owner,
                                (directory, name) -> new ContactCard(
                                        known.name(),
                                        mayCall ? known.phone() : known.masked(),
                                        directory.nameOf(resident.home()),
                                        resident.homeRoom(),
                                        mayCall
                                                && !resident.isErased()
                                                && !resident.openId().isOffice(),
                                        ContactCard.suggest(known, said),
                                        name))));
    }

    /** Lists the delivery attempts of a message. */
    @GetMapping("/inbox/residents/{id}/messages/{message}/attempts")
    Mono<String> attempts(@PathVariable long id, @PathVariable long message, Model model) {
        return attempts.findByMessage(new ResidentId(id), message)
                .map(attempt -> new AttemptView(attempt, times.show(attempt.startedAt())))
                .collectList()
                .map(tried -> {
                    model.addAttribute("tried", tried);
                    return "inbox/conversation :: attempts";
                });
    }

    /** A delivery attempt with its formatted time. */
    record AttemptView(DeliveryAttemptRepository.Attempt attempt, String time) {}

    @PostMapping("/inbox/residents/{id}/messages")
    Mono<String> reply(
            @AuthenticationPrincipal StaffUser user, @PathVariable long id, @ModelAttribute ReplyForm written) {
        // Browsers send line breaks as CRLF.
        String text = written.text() == null
                ? ""
                : written.text().replace("\r\n", "\n").strip();
        FilePart chosen = written.picture();
        // A browser sends an empty part when no file was chosen.
        FilePart picture = chosen == null || chosen.filename().isEmpty() ? null : chosen;
        boolean unfit = text.length() > StaffReplyService.MAX_LENGTH || (text.isEmpty() && picture == null);
        if (unfit || Mentions.containsMention(text)) {
            return drafts.save(user, id, new DraftController.DraftForm(text))
                    .thenReturn(redirectBack(id, written.ticket(), unfit ? "reply-length" : "mention"));
        }
        return resident(id)
                .flatMap(resident -> ticketId(written.ticket(), resident).flatMap(ticket -> {
                    Long about = ticket == 0 ? null : ticket;
                    Mono<Void> words = text.isEmpty()
                            ? Mono.empty()
                            : replies.sendText(
                                    resident.id(),
                                    user.id(),
                                    user.displayName(),
                                    text,
                                    about,
                                    Boolean.TRUE.equals(written.important()));
                    return picture == null
                            ? words
                            : sendPicture(resident, user, picture, about).then(words);
                }))
                .then(written.keepDraft() != null ? Mono.empty() : drafts.delete(user.id(), new ResidentId(id)))
                .then(written.answer() == null ? Mono.empty() : answers.recordUse(written.answer()))
                .thenReturn(redirectBack(id, written.ticket(), ""))
                .onErrorReturn(
                        MediaService.UnsupportedMediaException.class, redirectBack(id, written.ticket(), "no-picture"))
                .onErrorReturn(DataBufferLimitException.class, redirectBack(id, written.ticket(), "no-picture"));
    }

    private Mono<Void> sendPicture(Resident resident, StaffUser user, FilePart picture, @Nullable Long ticket) {
        return Uploads.read(picture, MediaSource.MAX_BYTES)
                .flatMap(bytes -> media.storePicture(resident.id(), bytes))
                .flatMap(kept -> replies.sendPicture(resident.id(), user.id(), kept, ticket));
    }

    @PostMapping("/inbox/residents/{id}/hand-back")
    Mono<String> handBack(
            @AuthenticationPrincipal StaffUser user, @PathVariable long id, @ModelAttribute ReplyForm written) {
        return resident(id)
                .flatMap(resident -> replies.handBack(resident.id()))
                .thenReturn(redirectBack(id, written.ticket(), ""));
    }

    @PostMapping("/inbox/residents/{id}/messages/{message}/again")
    Mono<String> resend(@PathVariable long id, @PathVariable long message, @ModelAttribute ReplyForm written) {
        return resident(id)
                .flatMap(resident -> replies.sendAgain(resident, message))
                .thenReturn(redirectBack(id, written.ticket(), ""));
    }

    /** Returns the ticket's id if it belongs to the resident, otherwise 0. */
    private Mono<Long> ticketId(@Nullable String number, Resident resident) {
        return Mono.justOrEmpty(org.bandeng.ticket.TicketNumber.parse(number == null ? "" : number))
                .flatMap(tickets::byNumber)
                .filter(ticket -> ticket.resident().equals(resident.id()))
                .map(Ticket::id)
                .map(each -> each.value())
                .defaultIfEmpty(0L);
    }

    private Mono<Resident> resident(long id) {
        return residents
                .find(new ResidentId(id))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }

    static String redirectBack(long resident, @Nullable String ticket, String problem) {
        String page = ticket != null && ticket.matches("[0-9]+") ? "tickets/" + ticket : "residents/" + resident;
        return "redirect:/inbox/" + page + (problem.isEmpty() ? "" : "?problem=" + problem);
    }
}
