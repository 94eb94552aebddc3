package org.bandeng.activity.chat;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.notification.Notice;
import org.bandeng.notification.OptOuts;
import org.springframework.stereotype.Component;

/** Lets residents turn announcements and invitations off, and on again. */
@Component
@RequiredArgsConstructor
class OptOutCommands implements ChatFeature {

    private final OptOuts optOuts;

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.learned("announcement-stop", (arguments, context) -> optOuts.add(context.sender())
                        .thenReturn(Notice.of("announcement-stopped"))),
                ChatCommand.learned("announcement-resume", (arguments, context) -> optOuts.remove(context.sender())
                        .thenReturn(Notice.of("announcement-resumed"))));
    }
}
