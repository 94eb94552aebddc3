package org.bandeng.conversation.command;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.history.Remarks;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Brings a resident's words about an announcement, an activity or a topic to whoever looks after it. */
@Service
@RequiredArgsConstructor
public class RemarkService {

    private final Remarks remarks;
    private final NotificationService notifications;
    private final ResidentRepository residents;
    private final StaffRepository staff;

    /**
     * What a remark is about.
     *
     * @param subject its kind and its id, such as {@code activity:12}
     * @param page the address of the page that lists its remarks; may be empty
     */
    public record About(
            String subject, String title, @Nullable StaffId author, String page) {}

    /** The bot keeps the conversation, so that the resident can still sign up.  */
    public Mono<Void> passOn(About about, String words, MessageContext context) {
        return push(about, words, context).then(queue(about.subject, about.author, context));
    }

    /** Puts the conversation into the author's queue. If the author has left, all staff are asked. */
    public Mono<Void> queue(String subject, @Nullable StaffId author, MessageContext context) {
        return remarks.add(subject, author, context.messageId())
                .then(Mono.justOrEmpty(author).filterWhen(staff::isActive).hasElement())
                .flatMap(present -> present ? Mono.empty() : residents.handOver(context.sender()));
    }

    /** Only sends the words to the author, without saying whose they are. */
    public Mono<Boolean> push(About about, String words, MessageContext context) {
        return notifications.sendToStaff(
                about.author,
                Notice.of("notice-remark")
                        .with("title", about.title)
                        // By this, the push is erased with the resident.
                        .with("sender", context.sender().value())
                        .with("note", PersonalData.remove(words))
                        .with("page", about.page));
    }
}
