package org.bandeng.data.outside;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import org.bandeng.data.ValidationException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * How to reach an outside service, as an administrator has entered it. It is stored as one setting, so that no call can combine
 * one service's address with another's key.
 *
 * @param url empty for the provider's
 * @param model empty for the provider's
 * @param always whether a language model also gets the messages that the program is sure of
 * @param converse whether a language model also gets the office's facts and the last turns, and rewords replies
 */
public record ServiceConnection(
        String provider, String url, String model, String apiKey, boolean always, boolean converse) {

    public static final ServiceConnection NONE = preset("", "", "");

    private static final int LAST_PORT = 65_535;

    public static ServiceConnection preset(String provider, String url, String model) {
        return new ServiceConnection(provider, url, model, "", false, false);
    }

    /** Reads a setting's value, which is empty while the service is off. A switch that it lacks is off. */
    public static ServiceConnection parse(String stored) {
        return stored.isEmpty()
                ? NONE
                : JsonMapper.shared()
                        .readerFor(ServiceConnection.class)
                        .without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                        .readValue(stored);
    }

    public String toJson() {
        return JsonMapper.shared().writeValueAsString(this);
    }

    /** Fills what was left empty from the provider's preset. Returns empty if there is no such provider. */
    public Optional<ServiceConnection> completedBy(List<ServiceConnection> presets) {
        return presets.stream()
                .filter(preset -> preset.provider.equals(provider))
                .findFirst()
                .map(preset -> new ServiceConnection(
                        provider,
                        url.isEmpty() ? preset.url : url,
                        model.isEmpty() ? preset.model : model,
                        apiKey,
                        always,
                        converse));
    }

    /**
     * Returns what to store in place of an earlier connection. Its key is kept only for the same address, because another
     * address would reveal it.
     *
     * @throws ValidationException naming the field that cannot be used
     */
    public ServiceConnection replacing(ServiceConnection earlier, List<ServiceConnection> presets) {
        ServiceConnection whole =
                completedBy(presets).orElseThrow(() -> new ValidationException("required", "provider"));
        ValidationException.require(isBaseUrl(whole.url), "service-url", "url");
        ValidationException.require(!whole.model.isEmpty(), "service-model", "model");
        ValidationException.require(apiKey.matches("[!-~]*"), "service-key", "password");
        boolean sameAddress = earlier.completedBy(presets).orElse(NONE).url.equals(whole.url);
        return apiKey.isEmpty() && sameAddress
                ? new ServiceConnection(provider, url, model, earlier.apiKey, always, converse)
                : this;
    }

    private static boolean isBaseUrl(String url) {
        try {
            URI address = new URI(url);
            return url.matches("https?://[^?#@]+") && address.getHost() != null && address.getPort() <= LAST_PORT;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** Leaves out the API key. */
    @Override
    public String toString() {
        return "ServiceConnection[provider=" + provider + "]";
    }
}
