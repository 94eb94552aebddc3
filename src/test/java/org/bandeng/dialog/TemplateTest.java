package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;

class TemplateTest {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}\\s]+)}");

    @Property(seed = "1", tries = 5_000)
    void aPlaceholderIsANameInBraces(
            @ForAll @StringLength(max = 40) @Chars({'{', '}', 'a', '灯', '$', ' ', '\t', '\r', '　'}) String text) {
        Template template = new Template(text);

        assertThat(template.fill(name -> "<{" + name + "}>"))
                .isEqualTo(PLACEHOLDER.matcher(text).replaceAll("<$0>"));
        assertThat(template.names())
                .containsExactlyElementsOf(PLACEHOLDER
                        .matcher(text)
                        .results()
                        .map(found -> found.group(1))
                        .distinct()
                        .toList());
    }
}
