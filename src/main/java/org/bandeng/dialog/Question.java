package org.bandeng.dialog;

import java.util.List;
import org.bandeng.dialog.slot.SlotType;

/**
 * A question that fills a slot.
 *
 * @param slot the name under which the answer is stored
 * @param label a short name for the slot, listed after “哪里要改？”
 * @param again the prompts after the first, second and third failed answer; if empty, the standard replies are used
 * @param optional whether 没有 is a valid answer
 */
public record Question(String slot, String label, SlotType kind, Prompt text, List<Template> again, boolean optional) {
    public Question {
        again = List.copyOf(again);
    }

    /** Whether the question has a prompt. Without one, the slot is filled only from what the resident mentions unasked. */
    public boolean isAsked() {
        return !text.isEmpty();
    }
}
