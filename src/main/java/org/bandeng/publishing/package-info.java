/** Reads, checks, versions and publishes the files of {@code dialogs/}. */
@ApplicationModule(
        allowedDependencies = {
            "community",
            "community :: settings",
            "data",
            "dialog",
            "dialog :: check",
            "dialog :: yaml",
            "nlu",
            "nlu :: place",
            "nlu :: question",
            "notification",
            "yaml"
        })
@NullMarked
package org.bandeng.publishing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
