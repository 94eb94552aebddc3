/**
 * Imports and edits places, people and the household register. The classes here read addresses, areas and hours as
 * offices write them.
 */
@ApplicationModule(
        allowedDependencies = {
            "account",
            "account :: web",
            "chinese",
            "community",
            "community :: household",
            "crypto",
            "data",
            "inbox",
            "inbox :: account.web",
            "publishing",
            "spreadsheet",
            "ticket",
            "ticket :: routing",
            "ui",
            "wechat",
            "wechat :: wecom"
        })
@NullMarked
package org.bandeng.directory;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
