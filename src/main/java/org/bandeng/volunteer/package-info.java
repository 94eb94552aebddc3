/** Residents who offer a skill (能人): they help with tickets, advise topics and supervise works. */
@ApplicationModule(
        allowedDependencies = {
            "chinese",
            "community",
            "conversation",
            "conversation :: command",
            "data",
            "notification",
            "ticket",
            "ui",
            "web"
        })
@NullMarked
package org.bandeng.volunteer;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
