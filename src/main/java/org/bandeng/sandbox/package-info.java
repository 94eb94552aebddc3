/**
 * Simulates the WeChat platform and residents' phones while no official account is configured. The phones use WeChat's wire
 * format, so messages take the whole production path.
 */
@ApplicationModule(
        allowedDependencies = {
            "account :: web",
            "chinese",
            "community",
            "crypto",
            "data",
            "setup",
            "ticket",
            "wechat",
            "wechat :: rights",
            "wechat :: webhook",
            "wechat :: wecom"
        })
@NullMarked
package org.bandeng.sandbox;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
