/** Fills a sandbox with an invented month, by playing a data file through the real services. */
@ApplicationModule(
        allowedDependencies = {
            "account",
            "activity",
            "api :: webhook",
            "community",
            "community :: settings",
            "conversation",
            "conversation :: inbound",
            "conversation :: reply",
            "crypto",
            "data",
            "data :: outside",
            "inbox",
            "notification",
            "notification :: broadcast",
            "notification :: staff",
            "outage",
            "poll",
            "setup",
            "ticket",
            "ticket :: routing",
            "ticket :: volunteer",
            "topic",
            "visit",
            "wechat",
            "wechat :: wecom",
            "yaml"
        })
@NullMarked
package org.bandeng.sample;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
