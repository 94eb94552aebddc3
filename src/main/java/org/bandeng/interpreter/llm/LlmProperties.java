package org.bandeng.interpreter.llm;

import java.time.Duration;
import org.bandeng.data.outside.ServiceConnection;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the language model. It is off unless a provider or a URL is set.
 *
 * @param provider the preset; null to recognize it by the URL
 * @param url the base URL of an OpenAI-compatible service, such as {@code http://localhost:11434/v1}; empty for the provider's
 * @param model the model name; empty for the provider's
 * @param apiKey empty if the service needs none
 * @param extraFields a JSON object whose fields are added to each request; a field that is null is removed
 * @param use which messages the model interprets
 * @param converse whether the model also gets the office's facts and the last turns, and rewords replies
 * @param timeout how long a resident waits for the model; a reply that is too late for WeChat's call is pushed
 * @param rest how long to skip the service after a failure, so that residents do not wait for it while it is down
 * @param dailyCalls the most calls in a day; 0 for no limit
 * @param dailyTokens the most tokens in a day; 0 for no limit
 * @param warmUp whether to load the model in advance; null to do so for the self-hosted providers
 */
@ConfigurationProperties("bandeng.llm")
record LlmProperties(
        @Nullable Provider provider,
        @DefaultValue("") String url,
        @DefaultValue("") String model,
        @DefaultValue("") String apiKey,
        @DefaultValue("") String extraFields,
        @DefaultValue("when-unsure") Use use,
        @DefaultValue("false") boolean converse,
        @DefaultValue("8s") Duration timeout,
        @DefaultValue("1m") Duration rest,
        @DefaultValue("5000") int dailyCalls,
        @DefaultValue("0") long dailyTokens,
        @Nullable Boolean warmUp) {

    /** Which messages the model interprets. */
    enum Use {
        WHEN_UNSURE,
        ALWAYS
    }

    /** Returns these limits with the service that was entered on the page. */
    LlmProperties with(ServiceConnection entered) {
        Provider chosen = Provider.valueOf(entered.provider());
        return new LlmProperties(
                chosen == Provider.OTHER ? null : chosen,
                entered.url(),
                entered.model(),
                entered.apiKey(),
                extraFields,
                entered.always() ? Use.ALWAYS : Use.WHEN_UNSURE,
                entered.converse(),
                timeout,
                rest,
                dailyCalls,
                dailyTokens,
                warmUp);
    }

    Provider preset() {
        return provider == null ? Provider.at(url) : provider;
    }

    /** Returns the base URL; empty if no model is configured. */
    String baseUrl() {
        return (url.isBlank() ? preset().url() : url.strip()).replaceAll("/+$", "");
    }

    String modelName() {
        return model.isBlank() ? preset().model() : model;
    }

    boolean warmsUp() {
        return warmUp == null ? preset().isSelfHosted() : warmUp;
    }

    /** Leaves out the API key. */
    @Override
    public String toString() {
        return "LlmProperties[model=" + model + "]";
    }
}
