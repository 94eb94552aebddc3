/** Downloads residents' media before WeChat deletes them, and stores them. */
@ApplicationModule(
        allowedDependencies = {
            "chinese",
            "community",
            "community :: live",
            "community :: settings",
            "community :: spreadsheet",
            "conversation",
            "conversation :: command",
            "data",
            "data :: outside"
        })
@NullMarked
package org.bandeng.media;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
