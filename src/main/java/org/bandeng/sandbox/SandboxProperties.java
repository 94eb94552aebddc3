package org.bandeng.sandbox;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the simulated WeChat platform.
 *
 * @param tokenLife how long an access token is valid
 */
@ConfigurationProperties("bandeng.sandbox")
public record SandboxProperties(@DefaultValue("2h") Duration tokenLife) {}
