/** Something to decide (议题), from the first report to the rating. Mediation and bargaining are closed topics. */
@ApplicationModule(
        allowedDependencies = {
            "account",
            "account :: web",
            "chinese",
            "community",
            "community :: settings",
            "conversation",
            "conversation :: command",
            "conversation :: history",
            "data",
            "dialog",
            "interpreter",
            "media",
            "nlu :: place",
            "nlu :: privacy",
            "notification",
            "notification :: broadcast",
            "poll",
            "portal",
            "publishing",
            "ticket",
            "ticket :: chat",
            "ticket :: issue",
            "ticket :: survey",
            "ticket :: volunteer",
            "ui",
            "wechat",
            "yaml"
        })
@NullMarked
package org.bandeng.topic;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
