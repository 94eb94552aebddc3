package org.bandeng.inbox.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.conversation.history.Remarks;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.inbox.DraftRepository;
import org.bandeng.inbox.NoteRepository;
import org.bandeng.inbox.StaffReplyService;
import org.bandeng.ticket.Ticket;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import reactor.core.publisher.Mono;

/** Fills the conversation pane, which the pages of tickets and residents share. */
@Component
@RequiredArgsConstructor
public class ConversationModel {

    private static final int SENT_REPLIES = 50;

    private final Transcript transcript;
    private final DraftRepository drafts;
    private final QuickReplies quickReplies;
    private final NoteRepository notes;
    private final Remarks remarks;
    private final ThreadModel thread;

    /**
     * Adds the conversation and the reply form's data to the model, and marks the resident's notes as read.
     *
     * @param ticket the ticket shown beside the conversation, or null
     */
    public Mono<Resident> populate(StaffUser user, Resident resident, @Nullable Ticket ticket, Model model) {
        model.addAttribute("beside", ticket == null ? "" : ticket.number().toString())
                .addAttribute("maxLength", StaffReplyService.MAX_LENGTH)
                .addAttribute("draft", draft(user.id(), resident.id()))
                .addAttribute("answers", quickReplies.of(user, resident, ticket));
        return notes.markRead(resident.id(), user.id())
                .then(remarks.markRead(resident.id(), user.id()))
                .then(thread.populate(user, resident, model));
    }

    /** The browser saves a draft a moment after the last key, which may be after the reply was sent. Such a draft is left out. */
    private Mono<String> draft(StaffId author, ResidentId resident) {
        return drafts.find(author, resident)
                .filterWhen(draft -> transcript
                        .typedByStaff(resident, SENT_REPLIES)
                        .map(sent -> sent.values().stream().noneMatch(text -> text.startsWith(draft))));
    }
}
