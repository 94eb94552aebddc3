/** The page of a ticket and its forms. It is a module of its own: it shows the conversation, which itself uses tickets. */
@ApplicationModule(
        allowedDependencies = {
            "community",
            "conversation",
            "dialog",
            "inbox",
            "issue",
            "learning",
            "media",
            "notification",
            "privacy",
            "survey",
            "text",
            "ticket",
            "ui",
            "web"
        })
@NullMarked
package org.bandeng.ticket.web;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
