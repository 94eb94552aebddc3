package org.bandeng.inbox.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.account.web.Uploads;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.CannedAnswerRepository;
import org.bandeng.inbox.CorrectionOptions;
import org.bandeng.inbox.DraftRepository;
import org.bandeng.inbox.QueueCompletion;
import org.bandeng.inbox.StaffReplyService;
import org.bandeng.inbox.picker.ColleagueService;
import org.bandeng.media.MediaSource;
import org.bandeng.notification.DeliveryAttemptRepository;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.staff.Mentions;
import org.bandeng.ui.Form;
import org.bandeng.ui.Times;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RequestPart;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/** Lets staff read a resident's conversation, reply, and hand it back to the bot. */
@Controller
@RequiredArgsConstructor
class ConversationController {

    private final ResidentRepository residents;
    private final TicketRepository tickets;
    private final AccessService access;
    private final StaffReplyService replies;
    private final DeliveryAttemptRepository attempts;
    private final CorrectionOptions corrections;
    private final DraftRepository drafts;
    private final CannedAnswerRepository answers;
    private final Times times;
    private final ConversationModel conversation;
    private final ThreadModel thread;
    private final StaffRepository staff;
    private final ColleagueService colleagues;
    private final QueueCompletion completion;

    @GetMapping("/inbox/residents/{id}")
    Mono<String> page(@AuthenticationPrincipal StaffUser user, @PathVariable long id, Model model) {
        model.addAttribute("categories", corrections.categories());
        model.addAttribute(
                "callable",
                colleagues
                        .seenBy(user)
                        .flatMapMany(known -> staff.withAccounts().filter(known::knows))
                        .filter(member -> !member.id().equals(user.id()) && member.role() != StaffMember.Role.VIEWER)
                        .map(StaffMember::name));
        return resident(id)
                .flatMap(resident -> conversation.populate(user, resident, null, model))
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
                .flatMap(resident -> thread.populate(user, resident, model))
                .thenReturn("inbox/conversation :: update");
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
    Mono<String> reply(@PathVariable long id, @RequestPart(required = false) @Nullable FilePart picture, Form form) {
        ResidentId resident = new ResidentId(id);
        StaffId author = form.user().id();
        return resident(id)
                .flatMap(found -> access.requireOwnConversation(form.user(), found))
                .then(Mono.justOrEmpty(TicketNumber.parse(form.value("ticket"))))
                .flatMap(tickets::byNumber)
                .filter(ticket -> ticket.resident().equals(resident))
                .filterWhen(ticket -> access.visibilityOf(form.user()).map(visibility -> visibility.covers(ticket)))
                .map(ticket -> ticket.id().value())
                .singleOptional()
                .flatMap(ticket -> send(resident, ticket.orElse(null), form, Uploads.chosen(picture)))
                .then(form.has("keepDraft") ? Mono.empty() : drafts.delete(author, resident))
                .then(form.has("answer") ? answers.recordUse(form.number("answer")) : Mono.empty())
                .thenReturn(redirectBack(id, form))
                .onErrorResume(
                        ValidationException.class,
                        rejected -> (form.has("keepDraft")
                                        ? Mono.<Void>empty()
                                        : drafts.save(author, resident, form.value("text")))
                                .thenReturn(redirectBack(id, form) + "?problem=" + rejected.code()));
    }

    private Mono<Void> send(ResidentId resident, @Nullable Long ticket, Form form, @Nullable FilePart picture) {
        String text = Mentions.requireNone(form.value("text"));
        ValidationException.require(
                text.length() <= StaffReplyService.MAX_LENGTH && (!text.isEmpty() || picture != null),
                "reply-length",
                "");
        StaffUser user = form.user();
        return Uploads.readPicture(picture, MediaSource.MAX_BYTES)
                .flatMap(bytes -> replies.sendPicture(resident, user.id(), bytes, ticket))
                .then(
                        text.isEmpty()
                                ? Mono.empty()
                                : replies.sendText(
                                        resident, user.id(), user.displayName(), text, ticket, form.has("important")));
    }

    @PostMapping("/inbox/residents/{id}/draft")
    @ResponseBody
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> saveDraft(@PathVariable long id, Form form) {
        return drafts.save(form.user().id(), new ResidentId(id), form.value("text"));
    }

    @PostMapping("/inbox/residents/{id}/hand-back")
    Mono<String> handBack(@PathVariable long id, Form form) {
        return resident(id)
                .delayUntil(resident -> access.requireOwnConversation(form.user(), resident))
                .flatMap(resident -> replies.handBack(resident.id()))
                .thenReturn(redirectBack(id, form));
    }

    /** Takes the conversation out of the queue. */
    @PostMapping("/inbox/residents/{id}/done")
    Mono<String> complete(@PathVariable long id, Form form) {
        long seen = form.parsed("seen", Long::parseLong);
        return resident(id)
                .delayUntil(resident -> access.requireOwnConversation(form.user(), resident))
                .flatMap(resident -> completion.completeConversation(form.user(), resident.id(), seen))
                .thenReturn(redirectBack(id, form));
    }

    @PostMapping("/inbox/residents/{id}/messages/{message}/again")
    Mono<String> resend(@PathVariable long id, @PathVariable long message, Form form) {
        return resident(id)
                .flatMap(resident -> replies.sendAgain(resident, message))
                .thenReturn(redirectBack(id, form));
    }

    private Mono<Resident> resident(long id) {
        return residents
                .find(new ResidentId(id))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }

    /** Returns to the page that the form was on: a ticket's or the resident's. */
    static String redirectBack(long resident, Form form) {
        String ticket = form.value("ticket");
        return "redirect:/inbox/" + (ticket.matches("[0-9]+") ? "tickets/" + ticket : "residents/" + resident);
    }
}
