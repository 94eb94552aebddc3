/** The pages of the staff: tickets, conversations, accounts. */
@ApplicationModule(
        allowedDependencies = {
            "community",
            "conversation",
            "data",
            "dialog",
            "figures",
            "issue",
            "learning",
            "live",
            "media",
            "notification",
            "privacy",
            "survey",
            "text",
            "ticket",
            "ui",
            "understanding",
            "web",
            "wechat"
        })
@NullMarked
package org.bandeng.inbox;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
