package org.bandeng.community;

import java.nio.file.Path;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the community that this installation serves.
 *
 * @param name the name that residents know, such as 幸福里社区
 * @param office the office that is responsible when a place has none
 * @param importFiles directory files to import at every start; set as {@code bandeng.community.import}
 */
@ConfigurationProperties("bandeng.community")
public record CommunityProperties(
        @DefaultValue(UNNAMED) String name,
        @DefaultValue("社区服务中心") String office,

        @org.springframework.boot.context.properties.bind.Name("import") @DefaultValue({})
        List<Path> importFiles) {

    /** The default community name. */
    public static final String UNNAMED = "社区";

    public CommunityProperties {
        office = office.isBlank() ? "社区服务中心" : office;
        importFiles = List.copyOf(importFiles);
    }
}
