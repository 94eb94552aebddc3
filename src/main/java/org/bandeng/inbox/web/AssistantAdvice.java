package org.bandeng.inbox.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.inbox.StaffAssistant;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;

/** Tells the pages with a conversation whether to offer the buttons. */
@ControllerAdvice
@RequiredArgsConstructor
class AssistantAdvice {

    private final StaffAssistant assistant;

    @ModelAttribute("assisted")
    boolean assisted() {
        return assistant.isAvailable();
    }
}
