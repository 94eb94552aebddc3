package org.bandeng.notification;

import org.bandeng.dialog.NotificationTexts;

/** Supplies the texts that are published now. */
public interface NoticeSource {
    NotificationTexts notices();
}
