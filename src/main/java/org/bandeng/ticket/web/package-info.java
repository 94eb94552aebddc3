/** The ticket page and its forms. This is a separate module, because it shows the conversation, which itself uses tickets. */
@ApplicationModule(
        allowedDependencies = {
            "community",
            "conversation",
            "conversation :: *",
            "data",
            "dialog",
            "inbox",
            "inbox :: web",
            "media",
            "notification",
            "privacy",
            "text",
            "ticket",
            "ticket :: *",
            "ui",
            "web"
        })
@NullMarked
package org.bandeng.ticket.web;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
