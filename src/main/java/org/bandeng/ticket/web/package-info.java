/** The page of a ticket and its forms. It is a module of its own: it shows the conversation, which itself uses tickets. */
@ApplicationModule(
        allowedDependencies = {
            "community",
            "conversation",
            "conversation :: *",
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
