package org.bandeng.publishing;

import java.nio.file.Path;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for dialog scripts.
 *
 * @param path the folder of the scripts
 */
@ConfigurationProperties("bandeng.dialogs")
public record DialogProperties(@DefaultValue("./dialogs") Path path) {}
