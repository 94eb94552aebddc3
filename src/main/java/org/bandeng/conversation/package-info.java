/**
 * Processes each resident message once, in order and in time. Decides whether the bot or staff answer, and stores the
 * transcript.
 */
@ApplicationModule(
        allowedDependencies = {
            "chinese",
            "community",
            "community :: settings",
            "data",
            "dialog",
            "dialog :: slot",
            "interpreter",
            "interpreter :: command",
            "interpreter :: english",
            "interpreter :: learned",
            "interpreter :: llm",
            "interpreter :: policy",
            "interpreter :: clause",
            "interpreter :: reading",
            "knowledge",
            "knowledge :: document",
            "nlu",
            "nlu :: place",
            "nlu :: danger",
            "nlu :: passage",
            "nlu :: privacy",
            "nlu :: question",
            "notification",
            "notification :: broadcast",
            "notification :: staff",
            "publishing",
            "yaml"
        })
@NullMarked
package org.bandeng.conversation;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
