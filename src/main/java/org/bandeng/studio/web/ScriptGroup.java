package org.bandeng.studio.web;

import java.util.Set;
import org.bandeng.dialog.Script;
import org.bandeng.publishing.ShippedDialogs;

/** The headings of the list of scripts, in their order. */
enum ScriptGroup {
    OWN,
    REPORTS,
    TICKETS,
    EMERGENCIES,
    CONVERSATION;

    private static final Set<String> ABOUT_TICKETS =
            Set.of("registered", "follow-up", "progress", "survey", "ticket-number", "ticket-question", "work");
    private static final Set<String> ABOUT_EMERGENCIES =
            Set.of("emergency", "emergency-registered", "emergency-reply", "first-aid", "called-off");

    static ScriptGroup of(Script script) {
        if (!ShippedDialogs.contains(script.name() + ".yaml")) {
            return OWN;
        }
        if (ABOUT_EMERGENCIES.contains(script.name())) {
            return EMERGENCIES;
        }
        if (ABOUT_TICKETS.contains(script.name())) {
            return TICKETS;
        }
        return script.opensTicket() && !script.head().examples().isEmpty() ? REPORTS : CONVERSATION;
    }
}
