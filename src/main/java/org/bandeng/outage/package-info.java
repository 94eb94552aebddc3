/** Tells residents when water, power, gas, heating or a lift is off. */
@ApplicationModule(
        allowedDependencies = {
            "account",
            "account :: web",
            "activity",
            "chinese",
            "community",
            "community :: household",
            "community :: settings",
            "conversation",
            "conversation :: command",
            "conversation :: handler",
            "conversation :: state",
            "data",
            "dialog",
            "interpreter",
            "interpreter :: command",
            "interpreter :: clause",
            "interpreter :: reading",
            "knowledge",
            "notification",
            "notification :: broadcast",
            "publishing",
            "ticket",
            "ticket :: search",
            "ui"
        })
@NullMarked
package org.bandeng.outage;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
