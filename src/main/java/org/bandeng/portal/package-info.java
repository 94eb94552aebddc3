/** The pages that are opened from the chat. Residents track their tickets here, and assignees work on them. */
@ApplicationModule(
        allowedDependencies = {
            "account",
            "account :: web",
            "chinese",
            "community",
            "community :: settings",
            "conversation",
            "conversation :: command",
            "conversation :: history",
            "crypto",
            "data",
            "data :: outside",
            "dialog",
            "media",
            "notification",
            "notification :: staff",
            "publishing",
            "ticket",
            "ticket :: appointment",
            "ticket :: chat",
            "ticket :: leave",
            "ticket :: notification",
            "ticket :: parking",
            "ticket :: price",
            "ticket :: routing",
            "ticket :: survey",
            "wechat",
            "wechat :: rights"
        })
@NullMarked
package org.bandeng.portal;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
