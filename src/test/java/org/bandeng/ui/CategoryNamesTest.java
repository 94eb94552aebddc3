package org.bandeng.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.ResourceBundleMessageSource;

class CategoryNamesTest {

    private final CategoryNames names = new CategoryNames(messages());

    @Test
    void everyShippedCategoryHasAnEnglishName() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("dialogs/reports"))) {
            assertThat(files.flatMap(file -> linesOf(file, StandardCharsets.UTF_8).stream())
                            .filter(line -> line.startsWith("title: ")))
                    .isNotEmpty()
                    .allSatisfy(line -> {
                        String title = line.substring("title: ".length());
                        assertThat(names.of(title, Locale.ENGLISH)).isASCII();
                        assertThat(names.of(title, Locale.CHINA)).isEqualTo(title);
                    });
        }
    }

    @Test
    void aRenamedCategoryKeepsItsTitle() {
        assertThat(names.of("路灯 'A' {0}", Locale.ENGLISH)).isEqualTo("路灯 'A' {0}");
    }

    private static ResourceBundleMessageSource messages() {
        ResourceBundleMessageSource messages = new ResourceBundleMessageSource();
        messages.setBasename("messages");
        messages.setDefaultEncoding("UTF-8");
        messages.setFallbackToSystemLocale(false);
        return messages;
    }
}
