/** A notice with a date (活动): service days, collections, weekly duty lists and construction works. */
@ApplicationModule(
        allowedDependencies = {
            "chinese",
            "community",
            "conversation",
            "data",
            "dialog",
            "notification",
            "ticket",
            "topic",
            "ui",
            "understanding",
            "volunteer",
            "web",
            "wechat"
        })
@NullMarked
package org.bandeng.activity;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
