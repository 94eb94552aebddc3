package org.bandeng.api.rest;

import org.bandeng.data.BilingualText;
import org.bandeng.data.InvalidSettingException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the REST API.
 *
 * @param rateLimit how many calls a token may make in a minute, on each instance
 */
@ConfigurationProperties("bandeng.api")
record ApiProperties(@DefaultValue("300") int rateLimit) {

    ApiProperties {
        if (rateLimit < 1) {
            throw new InvalidSettingException(
                    new BilingualText("bandeng.api.rate-limit must be at least 1", "bandeng.api.rate-limit 至少为 1"));
        }
    }
}
