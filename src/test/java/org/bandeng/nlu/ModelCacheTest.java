package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.FileSystemUtils;

class ModelCacheTest {

    private static final String NLU = "org/bandeng/nlu";
    private static final Map<String, List<String>> EXAMPLES = Map.of("lamp", List.of("灯坏了"), "lift", List.of("电梯停了"));

    @TempDir
    Path models;

    @TempDir
    Path classes;

    @BeforeEach
    void train() throws IOException {
        FileSystemUtils.copyRecursively(Path.of("target/classes", NLU), classes.resolve(NLU));
        new ModelCache(models, classes).train(EXAMPLES, false, 1);
    }

    @ParameterizedTest
    @CsvSource({"CharacterModel, 2", "TermIndex, 2", "place/PlaceReader, 1", "Categorizer, 1"})
    void onlyTheLearningCodeOutdatesAModel(String changed, int kept) throws IOException {
        Files.writeString(classes.resolve(NLU).resolve(changed + ".class"), "changed", StandardOpenOption.APPEND);

        CharacterModel model = new ModelCache(models, classes).train(EXAMPLES, false, 1);

        assertThat(models.toFile().list()).hasSize(kept);
        assertThat(model.probabilities("灯坏了").get("lamp")).isGreaterThan(0.5);
    }

    @Test
    void otherExamplesReplaceTheModel() throws IOException {
        String[] before = models.toFile().list();
        ModelCache cache = new ModelCache(models, classes);

        cache.train(Map.of("lamp", List.of("灯灭了"), "lift", List.of("电梯停了")), false, 1);
        cache.prune();

        assertThat(models.toFile().list()).hasSize(1).doesNotContain(before);
    }
}
