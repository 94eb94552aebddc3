/** A resident's turn: taken once, in order, answered in time; who answers, bot or person; and the transcript of it all. */
@ApplicationModule(
        allowedDependencies = {
            "chinese",
            "community",
            "data",
            "dialog",
            "dialog :: check",
            "dialog :: json",
            "dialog :: yaml",
            "issue",
            "learning",
            "live",
            "notification",
            "survey",
            "text",
            "ticket",
            "understanding",
            "yaml"
        })
@NullMarked
package org.bandeng.conversation;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
