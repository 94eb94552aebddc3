package org.bandeng.ui;

import java.util.Locale;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Translates the shipped categories. It looks them up by title, so an office's own or renamed category keeps its title. */
@Component
@RequiredArgsConstructor
public class CategoryNames {

    private final MessageSource messages;

    public String of(String title, Locale language) {
        return Objects.requireNonNullElse(messages.getMessage("category." + title, null, null, language), title);
    }
}
