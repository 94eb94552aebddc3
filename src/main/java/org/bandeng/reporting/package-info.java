/**
 * Statistics, exports and the work report for the 街道. The report leaves the office, so it quotes no ticket and names no
 * resident.
 */
@ApplicationModule(
        allowedDependencies = {
            "account",
            "activity",
            "chinese",
            "community",
            "community :: household",
            "community :: settings",
            "conversation :: history",
            "data",
            "dialog",
            "inbox",
            "inbox :: web",
            "media",
            "nlu :: privacy",
            "publishing",
            "ticket",
            "ticket :: appointment",
            "ticket :: issue",
            "ticket :: price",
            "ticket :: search",
            "ticket :: survey",
            "ticket :: volunteer",
            "topic",
            "ui",
            "visit"
        })
@NullMarked
package org.bandeng.reporting;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
