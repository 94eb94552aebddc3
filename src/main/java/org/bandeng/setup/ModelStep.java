package org.bandeng.setup;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.outside.OutsideService;
import org.springframework.stereotype.Component;

/** Recommends a language model, and its switch for conversing. The step is optional, so it is never open. */
@Component
@RequiredArgsConstructor
public class ModelStep {

    private final List<OutsideService> services;

    public Step check() {
        List<String> used =
                services.stream().flatMap(service -> service.uses().stream()).toList();
        Step step = Step.of("model", true, "", "/inbox/services#llm");
        return used.contains("llm.converse") ? step : step.settledBy(used.contains("llm") ? "silent" : "unused");
    }
}
