/** Keeps working what earlier releases offered: the addresses of their pages, their forms, the steps and events of their scripts, and the replies that their messages asked for. */
@ApplicationModule(
        allowedDependencies = {
            "account",
            "activity",
            "chinese",
            "community",
            "conversation",
            "conversation :: command",
            "conversation :: history",
            "conversation :: inbound",
            "conversation :: state",
            "data",
            "dialog",
            "interpreter",
            "interpreter :: command",
            "interpreter :: policy",
            "nlu",
            "nlu :: privacy",
            "notification",
            "poll",
            "publishing",
            "ticket",
            "ticket :: volunteer",
            "topic",
            "ui",
            "visit"
        })
@NullMarked
package org.bandeng.legacy;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
