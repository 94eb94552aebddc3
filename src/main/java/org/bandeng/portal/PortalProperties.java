package org.bandeng.portal;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the residents' pages.
 *
 * @param linkLife how long a link in a message is valid
 * @param loginLife how long a WeChat login is remembered
 */
@ConfigurationProperties("bandeng.portal")
public record PortalProperties(
        @DefaultValue("30d") Duration linkLife,
        @DefaultValue("30d") Duration loginLife) {}
