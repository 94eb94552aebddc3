package org.bandeng.setup;

import java.util.Set;

/**
 * A step of the guide, as it is right now.
 *
 * @param name the name in message keys
 * @param state the last part of the key of its text: {@code done}, {@code todo} or a special case of either
 * @param found the detected value, for display; may be empty
 * @param link the page for setting it up
 */
public record Step(String name, boolean done, String state, String found, String link) {

    private static final Set<String> WITH_WECHAT = Set.of("api", "callback", "menu", "templates", "qr", "test");

    /** Residents' reports reach somebody without these. */
    private static final Set<String> OPTIONAL =
            Set.of("facts", "register", "qr", "staff", "second-factor", "model", "wecom");

    static Step of(String name, boolean done, Object found, String link) {
        return new Step(name, done, done ? "done" : "todo", found.toString(), link);
    }

    /** Returns a step that is not done, for a reason that has a text of its own. */
    Step blockedBy(String reason) {
        return new Step(name, false, reason, found, link);
    }

    /** Returns a step that needs nothing more, for a reason that has a text of its own. */
    Step settledBy(String reason) {
        return new Step(name, true, reason, found, link);
    }

    /** A failing 企业微信 keeps work from staff, so it counts although nobody has to connect one. */
    public boolean isRequired() {
        return !OPTIONAL.contains(name) || (name.equals("wecom") && !done);
    }

    /** Returns whether the step involves WeChat: the real platform if it is connected, otherwise the sandbox's simulation. */
    public boolean isWithWeChat() {
        return WITH_WECHAT.contains(name);
    }
}
