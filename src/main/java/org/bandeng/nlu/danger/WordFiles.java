package org.bandeng.nlu.danger;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.springframework.core.io.ClassPathResource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.json.JsonMapper;

/** Reads a packaged YAML file of word lists into a record. */
final class WordFiles {

    private WordFiles() {}

    static <T> T read(String resource, Class<T> type) {
        try (InputStream file = new ClassPathResource(resource).getInputStream()) {
            return JsonMapper.shared().convertValue(new Yaml().load(file), type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
