/** Tools for script authors: the editor, stories, replays, diagrams and evaluation. */
@ApplicationModule(
        allowedDependencies = {
            "account",
            "activity",
            "chinese",
            "community",
            "community :: settings",
            "conversation",
            "conversation :: answer",
            "conversation :: command",
            "conversation :: correction",
            "conversation :: emergency",
            "conversation :: handler",
            "conversation :: history",
            "conversation :: inbound",
            "conversation :: state",
            "data",
            "dialog",
            "dialog :: check",
            "dialog :: slot",
            "dialog :: yaml",
            "directory :: importer",
            "interpreter",
            "interpreter :: command",
            "interpreter :: learned",
            "interpreter :: policy",
            "interpreter :: reading",
            "knowledge",
            "knowledge :: document",
            "nlu",
            "nlu :: danger",
            "nlu :: place",
            "nlu :: privacy",
            "nlu :: question",
            "nlu :: time",
            "notification",
            "outage",
            "outage :: chat",
            "publishing",
            "ticket :: routing",
            "ui",
            "wechat",
            "yaml"
        })
@NullMarked
package org.bandeng.studio;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
