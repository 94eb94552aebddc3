/** Answers from the office's facts, opening hours and documents. */
@ApplicationModule(
        allowedDependencies = {
            "account",
            "account :: web",
            "chinese",
            "community",
            "community :: settings",
            "data",
            "dialog",
            "interpreter",
            "interpreter :: llm",
            "nlu",
            "nlu :: passage",
            "nlu :: place",
            "nlu :: question",
            "nlu :: time",
            "publishing",
            "spreadsheet",
            "ui"
        })
@NullMarked
package org.bandeng.knowledge;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
