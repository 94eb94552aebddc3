package org.bandeng.media.speech;

import java.time.Duration;
import org.bandeng.data.BilingualText;
import org.bandeng.data.InvalidSettingException;
import org.bandeng.data.outside.ServiceConnection;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of speech recognition.
 *
 * @param url the service's base URL, such as {@code http://localhost:8000/v1}; empty disables speech recognition
 * @param provider the kind of service; required with a URL
 * @param model empty for the provider's usual model
 * @param apiKey empty if the service needs none
 * @param timeout the time for downloading and transcribing one voice message
 * @param rest how long to skip a service that did not answer, so that residents do not wait for it while it is down
 * @param dailyCalls how many recordings are sent in a day at most; 0 for no limit
 * @param sameServer whether the office runs the service on Bandeng's own server, so that it may hear confidential messages
 */
@ConfigurationProperties("bandeng.speech")
record SpeechProperties(
        @DefaultValue("") String url,
        @Nullable SpeechProvider provider,
        @DefaultValue("") String model,
        @DefaultValue("") String apiKey,
        @DefaultValue("15s") Duration timeout,
        @DefaultValue("30s") Duration rest,
        @DefaultValue("2000") int dailyCalls,
        @DefaultValue("false") boolean sameServer) {

    /** After 90 s, another instance takes a waiting message for abandoned, and the rest of the turn may need 20 s. */
    private static final Duration LONGEST_TIMEOUT = Duration.ofMinutes(1);

    SpeechProperties {
        url = url.strip().replaceFirst("/+$", "");
        if (!url.isEmpty() && !url.matches("https?://[^\\s/?#@{}]+(/[^\\s?#{}]*)?")) {
            throw new InvalidSettingException(new BilingualText(
                    "bandeng.speech.url must be a base URL such as http://localhost:8000/v1",
                    "bandeng.speech.url 应写成 http://localhost:8000/v1 这样的地址"));
        }
        if (!url.isEmpty() && provider == null) {
            throw new InvalidSettingException(new BilingualText(
                    "bandeng.speech.url needs bandeng.speech.provider: qwen, funasr or whisper",
                    "设置了 bandeng.speech.url，就要把 bandeng.speech.provider 设为 qwen、funasr 或 whisper"));
        }
        if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(LONGEST_TIMEOUT) > 0) {
            throw new InvalidSettingException(new BilingualText(
                    "bandeng.speech.timeout must be above 0s and at most 60s",
                    "bandeng.speech.timeout 应大于 0s，且不超过 60s"));
        }
        if (dailyCalls < 0) {
            throw new InvalidSettingException(new BilingualText(
                    "bandeng.speech.daily-calls cannot be negative; 0 means no limit",
                    "bandeng.speech.daily-calls 不能是负数，0 表示不限"));
        }
    }

    /** Returns these limits with the service that was entered on the page. That one hears nothing confidential. */
    SpeechProperties with(ServiceConnection entered) {
        return new SpeechProperties(
                entered.url(),
                SpeechProvider.valueOf(entered.provider()),
                entered.model(),
                entered.apiKey(),
                timeout,
                rest,
                dailyCalls,
                false);
    }

    String modelOr(String usual) {
        return model.isBlank() ? usual : model;
    }

    /** Leaves out the API key. */
    @Override
    public String toString() {
        return "SpeechProperties[provider=" + provider + ", model=" + model + "]";
    }
}
