package org.bandeng.api.open311;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.yaml.DialogFileStore;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.support.Tags;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

@Tag(Tags.SLOW)
class Open311PropertiesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # hidden          | script            | its extra line     | offered | published
                              | lighting          |                    | true    | true
                              | noise             |                    | true    | false
                              | pets              |                    | true    | false
                              | illegal-building  |                    | true    | false
                              | neighbour-dispute |                    | false   | false
            neighbour-dispute | noise             |                    | true    | true
            ''                | neighbour-dispute |                    | true    | true
            lighting          | lighting          |                    | false   | false
                              | parking           | confidential: true | true    | false
            ''                | parking           | confidential: true | true    | false
            """)
    void complaintsAboutNeighboursAreHiddenByDefault(
            @Nullable String hidden, String name, @Nullable String line, boolean offered, boolean published) {
        Open311Properties properties = new Binder(new MapConfigurationPropertySource(
                        hidden == null ? Map.of() : Map.of("bandeng.open311.hidden", hidden)))
                .bindOrCreate("bandeng.open311", Open311Properties.class);
        Map<String, String> texts = new HashMap<>(DialogFileStore.texts(Path.of("dialogs")));
        texts.merge(name + ".yaml", line == null ? "" : line + "\n", String::concat);
        Script script = DialogFiles.of("dialogs", texts).scripts().named(name).orElseThrow();

        assertThat(properties.offers(script)).isEqualTo(offered);
        assertThat(properties.publishes(script)).isEqualTo(published);
    }
}
