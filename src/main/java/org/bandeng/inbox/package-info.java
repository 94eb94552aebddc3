/** The staff's queue, conversations and ticket page. */
@ApplicationModule(
        allowedDependencies = {
            "account",
            "account :: web",
            "chinese",
            "community",
            "community :: household",
            "conversation",
            "conversation :: command",
            "conversation :: correction",
            "conversation :: history",
            "conversation :: inbound",
            "conversation :: state",
            "crypto",
            "data",
            "dialog",
            "interpreter :: llm",
            "knowledge :: document",
            "media",
            "nlu",
            "nlu :: passage",
            "nlu :: place",
            "nlu :: privacy",
            "nlu :: question",
            "notification",
            "notification :: broadcast",
            "notification :: staff",
            "publishing",
            "ticket",
            "ticket :: appointment",
            "ticket :: chat",
            "ticket :: issue",
            "ticket :: leave",
            "ticket :: notification",
            "ticket :: parking",
            "ticket :: price",
            "ticket :: routing",
            "ticket :: search",
            "ticket :: staff",
            "ticket :: survey",
            "ui"
        })
@NullMarked
package org.bandeng.inbox;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
