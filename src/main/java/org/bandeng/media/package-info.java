/** Downloads residents' media before WeChat deletes them, and stores them. */
@ApplicationModule(
        allowedDependencies = {
            "chinese",
            "community",
            "conversation",
            "conversation :: command",
            "conversation :: inbound",
            "conversation :: state",
            "data",
            "data :: outside",
            "spreadsheet"
        })
@NullMarked
package org.bandeng.media;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
