/** The pages of the staff: tickets, conversations, accounts. */
@ApplicationModule(
        allowedDependencies = {
            "community",
            "conversation",
            "data",
            "dialog",
            "issue",
            "learning",
            "live",
            "media",
            "notification",
            "survey",
            "text",
            "ticket",
            "ui",
            "understanding",
            "web"
        })
@NullMarked
package org.bandeng.inbox;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
