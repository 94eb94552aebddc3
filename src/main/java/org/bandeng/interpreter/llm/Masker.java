package org.bandeng.interpreter.llm;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.chinese.CharacterVariants;
import org.bandeng.chinese.Excerpt;
import org.bandeng.nlu.NameMask;
import org.bandeng.nlu.privacy.IdentifyingText;

/**
 * Replaces personal data by placeholders before a text leaves the server: {@code <p1>} for an address, {@code <name1>},
 * {@code <phone1>}, {@code <identity1>}, {@code <plate1>}, {@code <account1>} and {@code <number1>}. Use one for each request. The
 * same value gets the same placeholder in all its texts.
 */
public final class Masker {

    /** Names are searched in 600 characters. A sentence is cut off before that, so that no name is half seen. */
    private static final int MAX_SENTENCE = 550;

    /** A surname alone is also a part of ordinary words: 马桶, 高龄. */
    private static final int SHORTEST_NAME = 2;

    private static final Pattern SENTENCE_END = Pattern.compile("(?<=[\\n。！？；])");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{3,}");
    private static final Pattern PLACEHOLDER = Pattern.compile("<[a-z]+[0-9]+>");

    private final Map<String, String> placeholders = new HashMap<>();
    private final Map<String, String> originals = new HashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();

    /** The longest first, so that no part of a name is left over. */
    private final Set<String> names =
            new TreeSet<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    public Masker() {}

    /** Also masks a name that is known beforehand, such as the sender's. It may be empty. */
    public Masker(String name) {
        remember(name.strip());
    }

    /**
     * Builds a request so that a name which is found in one of its texts is masked in all of them, the earlier ones too.
     *
     * @param request masks its texts with this masker; it may be called twice
     */
    public <T> T throughout(Supplier<T> request) {
        int known = names.size();
        T first = request.get();
        return names.size() == known ? first : request.get();
    }

    /** Also masks a name that no pattern may find, such as an assignee's. */
    void hide(String name) {
        remember(name.strip());
    }

    /** Gives a number a name of the caller's choice, such as {@code t1} for a ticket's. */
    public void alias(String number, String name) {
        placeholders.put(number, "<" + name + ">");
        originals.put("<" + name + ">", number);
    }

    public String mask(String text) {
        String masked = throughout(() -> SENTENCE_END
                .splitAsStream(text)
                .map(this::maskSentence)
                .map(this::withPlaceholdersForNames)
                .collect(Collectors.joining()));
        // A number that has a placeholder may also stand where it looks like an amount: 1013多久能好.
        return NUMBER.matcher(masked).replaceAll(number -> placeholders.getOrDefault(number.group(), number.group()));
    }

    /** Replaces the whole name of a place. A directory may name a house in a way that no pattern knows. */
    public String maskPlace(String name) {
        return placeholder("address", name);
    }

    /** Puts the values back into the model's answer. A placeholder that this masker has not made stays. */
    public String unmask(String answer) {
        return PLACEHOLDER
                .matcher(answer)
                .replaceAll(match -> Matcher.quoteReplacement(originals.getOrDefault(match.group(), match.group())));
    }

    /** Like {@link #unmask}, but removes a placeholder that this masker has not made. */
    public String unmaskOrDrop(String answer) {
        return PLACEHOLDER.matcher(unmask(answer)).replaceAll("");
    }

    private String maskSentence(String whole) {
        String sentence = Excerpt.start(whole, 2 * MAX_SENTENCE);
        StringBuilder masked = new StringBuilder();
        int done = 0;
        for (IdentifyingText.Span span : IdentifyingText.find(sentence)) {
            if (span.from() < MAX_SENTENCE) {
                String value = sentence.substring(span.from(), span.to());
                masked.append(maskKnownNames(sentence.substring(done, span.from())))
                        .append(placeholder(span.kind(), value));
                if (span.kind().equals("name")) {
                    remember(value);
                }
                done = span.to();
            }
        }
        int end = Math.max(done, Excerpt.start(sentence, MAX_SENTENCE).length());
        return masked.append(maskKnownNames(sentence.substring(done, end)))
                .append(end < whole.length() ? "…" : "")
                .toString();
    }

    private String withPlaceholdersForNames(String text) {
        return text.codePoints()
                .mapToObj(
                        sign -> NameMask.isMask(sign) ? maskPlace(Character.toString(sign)) : Character.toString(sign))
                .collect(Collectors.joining());
    }

    private void remember(String name) {
        if (name.length() >= SHORTEST_NAME) {
            names.add(name);
        }
    }

    /** Patterns find a name by the words around it, which its other mentions may lack. */
    private String maskKnownNames(String text) {
        return names.isEmpty()
                ? text
                : Pattern.compile(names.stream().map(CharacterVariants::regex).collect(Collectors.joining("|")))
                        .matcher(text)
                        .replaceAll(name -> placeholder("name", name.group()));
    }

    private String placeholder(String kind, String value) {
        return placeholders.computeIfAbsent(value, first -> {
            String name = "<" + (kind.equals("address") ? "p" : kind) + counts.merge(kind, 1, Integer::sum) + ">";
            originals.put(name, value);
            return name;
        });
    }
}
