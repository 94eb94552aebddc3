/** Where scripts are tried without a server: stories are played, the whole is checked. */
@ApplicationModule(
        allowedDependencies = {
            "chinese",
            "community",
            "conversation",
            "data",
            "dialog",
            "dialog :: check",
            "dialog :: json",
            "dialog :: yaml",
            "inbox",
            "text",
            "ticket",
            "ui",
            "understanding",
            "web",
            "wechat",
            "yaml"
        })
@NullMarked
package org.bandeng.studio;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
