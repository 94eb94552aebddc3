/** What other systems use: the REST API, outgoing webhooks and Open311. */
@ApplicationModule(
        allowedDependencies = {
            "account",
            "chinese",
            "community",
            "community :: settings",
            "crypto",
            "data",
            "dialog",
            "inbox",
            "nlu :: place",
            "outage",
            "publishing",
            "ticket",
            "ticket :: chat",
            "ticket :: notification",
            "ticket :: price",
            "ticket :: routing",
            "ticket :: search",
            "ticket :: staff",
            "ticket :: survey",
            "ui"
        })
@NullMarked
package org.bandeng.api;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
