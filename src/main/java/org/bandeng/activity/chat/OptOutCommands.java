package org.bandeng.activity.chat;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NoticeSource;
import org.bandeng.notification.OptOuts;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Lets residents turn announcements and invitations off, and on again. */
@Component
@RequiredArgsConstructor
class OptOutCommands implements ChatFeature {

    private static final String STOP = "announcement-stop";
    private static final String CONFIRM = "announcement-confirm";

    private final OptOuts optOuts;
    private final NoticeSource texts;

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.learned(
                        STOP, (said, context) -> texts.notices().isListed(STOP, said.words()) ? stop(context) : ask()),
                ChatCommand.of(CONFIRM, (said, context) -> said.option() == 1 ? stop(context) : resume(context)),
                ChatCommand.learned("announcement-resume", (said, context) -> resume(context)));
    }

    /** A guess is confirmed first, because 为啥我收不到通知 looks much like a wish to get none. */
    private static Mono<Notice> ask() {
        return Mono.just(
                Notice.of(CONFIRM).asking(ChatQuestion.choice(CONFIRM, 0).asFollowUp()));
    }

    private Mono<Notice> stop(MessageContext context) {
        return optOuts.add(context.sender()).thenReturn(Notice.of("announcement-stopped"));
    }

    private Mono<Notice> resume(MessageContext context) {
        return optOuts.remove(context.sender()).thenReturn(Notice.of("announcement-resumed"));
    }
}
