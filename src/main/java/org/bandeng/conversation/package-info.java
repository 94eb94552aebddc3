/** A resident's turn: taken once, in order, answered in time; who answers, bot or person; and the transcript of it all. */
@ApplicationModule(
        allowedDependencies = {
            "community",
            "data",
            "dialog",
            "dialog :: *",
            "live",
            "nlu",
            "nlu :: *",
            "notification",
            "text",
            "yaml"
        })
@NullMarked
package org.bandeng.conversation;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
