package org.bandeng.poll;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Limits of polls.
 *
 * @param samplesAMonth how many random samples may ask the same resident within 30 days
 */
@ConfigurationProperties("bandeng.poll")
public record PollProperties(@DefaultValue("2") int samplesAMonth) {}
