package org.bandeng.llm;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the fallback language model.
 *
 * @param url the base URL of an OpenAI-compatible service, such as {@code http://localhost:11434/v1}; empty disables the
 *     fallback
 * @param model the model name
 * @param apiKey empty if the service needs none
 * @param timeout how long to wait for a response; WeChat allows 5 s for the whole reply
 * @param rest how long to skip the service after a failure, so that residents do not wait for it while it is down
 */
@ConfigurationProperties("bandeng.llm")
record LlmProperties(
        @DefaultValue("") String url,
        @DefaultValue("") String model,
        @DefaultValue("") String apiKey,
        @DefaultValue("2s") Duration timeout,
        @DefaultValue("1m") Duration rest) {

    /** Leaves out the API key. */
    @Override
    public String toString() {
        return "LlmProperties[model=" + model + "]";
    }
}
