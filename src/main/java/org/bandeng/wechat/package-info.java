/** Implements the official account's inbound and outbound protocol. No other module communicates with WeChat. */
@ApplicationModule(
        allowedDependencies = {
            "account :: web",
            "chinese",
            "community",
            "community :: settings",
            "conversation",
            "conversation :: inbound",
            "conversation :: reply",
            "crypto",
            "data",
            "dialog",
            "dialog :: yaml",
            "interpreter :: command",
            "media",
            "notification",
            "notification :: staff",
            "publishing",
            "ui",
            "yaml"
        })
@NullMarked
package org.bandeng.wechat;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
