package org.bandeng.inbox;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The group robot of 企业微信 or 钉钉 that announces alerts.
 *
 * @param url its webhook address, with the key; empty: there is none
 * @param secret for the signature (加签) of 钉钉; empty: none
 * @param repeat after how long it announces again an emergency that nobody has accepted
 */
@ConfigurationProperties("bandeng.robot")
record RobotProperties(
        @DefaultValue("") String url,
        @DefaultValue("") String secret,
        @DefaultValue("5m") Duration repeat) {

    RobotProperties {
        if (!url.matches("|https?://[!-~]+")) {
            throw new IllegalArgumentException(
                    "bandeng.robot.url must be the robot's whole webhook address, beginning with https://");
        }
    }
}
