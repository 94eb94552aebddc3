/** The pages of the staff: tickets, conversations, accounts. */
@ApplicationModule(
        allowedDependencies = {
            "account",
            "account :: web",
            "chinese",
            "chinese :: text",
            "community",
            "community :: editor",
            "community :: household",
            "community :: importer",
            "community :: live",
            "community :: register",
            "community :: settings",
            "community :: spreadsheet",
            "conversation",
            "conversation :: command",
            "conversation :: correction",
            "conversation :: document",
            "conversation :: history",
            "conversation :: release",
            "data",
            "dialog",
            "interpreter :: llm",
            "media",
            "nlu",
            "nlu :: passage",
            "nlu :: place",
            "notification",
            "notification :: receipt",
            "ticket",
            "ticket :: appointment",
            "ticket :: chat",
            "ticket :: complaint",
            "ticket :: issue",
            "ticket :: learning",
            "ticket :: manual",
            "ticket :: mention",
            "ticket :: panel",
            "ticket :: referral",
            "ticket :: routing",
            "ticket :: search",
            "ticket :: survey",
            "topic",
            "ui",
            "visit",
            "wechat :: wecom"
        })
@NullMarked
package org.bandeng.inbox;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
