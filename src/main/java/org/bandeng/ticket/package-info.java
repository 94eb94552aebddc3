/** Residents' requests: their life from opened to closed, and the history that is its own proof. */
@ApplicationModule(
        allowedDependencies = {
            "chinese",
            "community",
            "conversation",
            "conversation :: release",
            "data",
            "dialog",
            "dialog :: slot",
            "live",
            "nlu",
            "nlu :: place",
            "notification",
            "poll",
            "text",
            "yaml"
        })
@NullMarked
package org.bandeng.ticket;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
