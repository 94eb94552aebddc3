package org.bandeng.conversation;

import java.time.LocalTime;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Settings;
import org.bandeng.notification.broadcast.BroadcastHours;
import org.springframework.stereotype.Component;

/** The hours for broadcasts from the settings. A simulated phone wakes nobody, so a sandbox keeps only hours that were set. */
@Component
@RequiredArgsConstructor
class ConfiguredBroadcastHours implements BroadcastHours {

    private final ConversationProperties properties;
    private final Settings settings;

    @Override
    public boolean allowsBroadcastAt(LocalTime now) {
        return (settings.isSandbox() && !areSet())
                || (!now.isBefore(properties.broadcastFrom()) && now.isBefore(properties.broadcastUntil()));
    }

    private boolean areSet() {
        return !settings.get("bandeng.conversation.broadcast-from").isEmpty()
                || !settings.get("bandeng.conversation.broadcast-until").isEmpty();
    }
}
