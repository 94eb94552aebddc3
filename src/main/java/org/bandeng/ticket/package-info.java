/** Residents' tickets: their life cycle from opened to closed, and their audit history. */
@ApplicationModule(
        allowedDependencies = {
            "account",
            "chinese",
            "community",
            "community :: household",
            "community :: settings",
            "conversation",
            "conversation :: command",
            "conversation :: emergency",
            "conversation :: handler",
            "conversation :: history",
            "conversation :: inbound",
            "conversation :: reply",
            "conversation :: state",
            "data",
            "dialog",
            "interpreter",
            "interpreter :: command",
            "interpreter :: english",
            "interpreter :: learned",
            "nlu",
            "nlu :: danger",
            "nlu :: place",
            "nlu :: privacy",
            "nlu :: question",
            "nlu :: time",
            "notification",
            "notification :: broadcast",
            "notification :: staff",
            "poll",
            "publishing",
            "ui",
            "yaml"
        })
@NullMarked
package org.bandeng.ticket;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
