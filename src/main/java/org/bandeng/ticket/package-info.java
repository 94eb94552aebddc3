/** Residents' tickets: their life cycle from opened to closed, and their audit history. */
@ApplicationModule(
        allowedDependencies = {
            "account",
            "chinese",
            "chinese :: text",
            "community",
            "community :: household",
            "community :: live",
            "community :: settings",
            "conversation",
            "conversation :: command",
            "conversation :: handler",
            "conversation :: release",
            "data",
            "dialog",
            "interpreter",
            "nlu",
            "nlu :: place",
            "nlu :: time",
            "notification",
            "notification :: staff",
            "poll",
            "ui",
            "yaml"
        })
@NullMarked
package org.bandeng.ticket;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
