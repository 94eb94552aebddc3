package org.bandeng.interpreter.llm;

import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.function.SingletonSupplier;

/** The parts that use the language model. They do nothing while it is off. */
@Configuration(proxyBeanMethods = false)
class LlmConfiguration {

    /** The examples are read beside the start-up, or at the first call of a model that is set up later. */
    @Bean
    ModelInterpreter llmInterpreter(HttpChatClient model) {
        SingletonSupplier<TurnExamples> examples = SingletonSupplier.of(TurnExamples::shipped);
        if (model.isConfigured()) {
            new Thread(examples::obtain, "llm-examples").start();
        }
        return new LlmInterpreter(model, model::properties, examples::obtain);
    }

    @Bean
    ModelWarmUp modelWarmUp(HttpChatClient model, Clock clock) {
        return new ModelWarmUp(model, clock);
    }
}
