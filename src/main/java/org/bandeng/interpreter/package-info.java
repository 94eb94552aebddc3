/**
 * Decides what a message means. A {@code Situation} and a {@code Message} go in; commands come out, and {@code CommandPolicy}
 * says whether they run. Nothing here has side effects.
 */
@ApplicationModule(
        allowedDependencies = {
            "chinese",
            "community",
            "community :: settings",
            "data",
            "data :: outside",
            "dialog",
            "dialog :: slot",
            "nlu",
            "nlu :: danger",
            "nlu :: place",
            "nlu :: privacy",
            "nlu :: question",
            "nlu :: time",
            "notification"
        })
@NullMarked
package org.bandeng.interpreter;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
