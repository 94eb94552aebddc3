package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.bandeng.support.Tags;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks all regular expressions against hostile input. Java's patterns can backtrack excessively and use stack for
 * each repetition. A stack overflow while a message is processed would leave its transaction open.
 */
@Tag(Tags.FUZZING)
class RegexComplexityTest {

    private static final Path SOURCES = Path.of("src/main/java");

    /** The maximum number of characters that are read from a message. */
    private static final int LONGEST = 1_000;

    /** Text length for {@code find()}. It restarts at each character, so a shorter text reveals a slow pattern. */
    private static final int SEARCHED = 300;

    /** A pattern may read at most this factor times the squared text length in characters. */
    private static final long PATIENCE = 20;

    /** A quarter of the default stack size. The rest is reserved for callers. */
    private static final long STACK = 256 * 1024;

    private static final Pattern INLINE =
            Pattern.compile("\\.(?:matches|replaceAll|replaceFirst|split)\\(\\s*\"((?:[^\"\\\\]|\\\\.)*+)\"\\s*[,)]");

    private static final Pattern PIECE = Pattern.compile("[^\\\\|()\\[\\]{}*+?^$.]{1,8}");

    @Test
    void everyRegexHandlesHostileTextWithinTimeAndStackLimits() throws Exception {
        Map<String, Pattern> patterns = new TreeMap<>();
        for (Path source : sources()) {
            inFields(source, patterns);
            inline(source, patterns);
        }
        assertThat(patterns).hasSizeGreaterThan(150);

        Map<String, String> failed = new TreeMap<>();
        Thread reader = new Thread(
                null, () -> patterns.forEach((name, pattern) -> read(name, pattern, failed)), "reader", STACK);
        reader.start();
        reader.join();

        assertThat(failed).isEmpty();
    }

    private static void read(String name, Pattern pattern, Map<String, String> failed) {
        for (String text : hostileTo(pattern)) {
            try {
                pattern.matcher(new Watched(text)).matches();
                Matcher matcher = pattern.matcher(new Watched(text.substring(LONGEST - SEARCHED)));
                while (matcher.find()) {
                    // Finds all matches, so that the whole text is scanned.
                }
            } catch (StackOverflowError | TooSlowException e) {
                failed.put(
                        name, "%s for %s…: %s".formatted(e.getClass().getSimpleName(), text.substring(0, 12), pattern));
                return;
            }
        }
    }

    /** Builds texts that repeat the pattern's literals and end with an unexpected character. */
    private static List<String> hostileTo(Pattern pattern) {
        Set<String> pieces = new LinkedHashSet<>(List.of(" ", "1", "一", "a", "，", "都"));
        PIECE.matcher(pattern.pattern()).results().forEach(piece -> {
            pieces.add(piece.group());
            pieces.add(piece.group().substring(0, 1));
        });
        pieces.add(String.join("", pieces));
        return pieces.stream().map(piece -> repeated(piece) + "x").toList();
    }

    private static String repeated(String piece) {
        return piece.repeat(LONGEST / piece.length() + 1).substring(0, LONGEST - 1);
    }

    private static final class TooSlowException extends RuntimeException {}

    /** A text that counts character reads and throws when there are too many. */
    private static final class Watched implements CharSequence {
        private final String text;
        private long looks;

        Watched(String text) {
            this.text = text;
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public char charAt(int index) {
            if (++looks > PATIENCE * text.length() * text.length()) {
                throw new TooSlowException();
            }
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private static void collect(Class<?> type, Map<String, Pattern> patterns) throws IllegalAccessException {
        for (Field field : type.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
                field.setAccessible(true);
                collect(
                        type.getName() + "." + field.getName(),
                        field.get(null),
                        Collections.newSetFromMap(new IdentityHashMap<>()),
                        patterns);
            }
        }
    }

    private static void collect(String name, @Nullable Object value, Set<Object> seen, Map<String, Pattern> patterns)
            throws IllegalAccessException {
        if (value == null || !seen.add(value)) {
            return;
        }
        if (value instanceof Pattern pattern) {
            patterns.put(name, pattern);
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                collect(name + "." + entry.getKey(), entry.getValue(), seen, patterns);
            }
        } else if (value instanceof Collection<?> || value instanceof Object[]) {
            int i = 0;
            for (Object each : value instanceof Object[] array ? Arrays.asList(array) : (Collection<?>) value) {
                collect(name + "[" + i++ + "]", each, seen, patterns);
            }
        } else if (value instanceof Record || value instanceof Enum) {
            for (Field field : value.getClass().getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
                    field.setAccessible(true);
                    collect(name + "." + field.getName(), field.get(value), seen, patterns);
                }
            }
        }
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            return files.filter(file -> file.toString().endsWith(".java") && !file.endsWith("package-info.java"))
                    .toList();
        }
    }

    private static void inFields(Path source, Map<String, Pattern> patterns) throws ReflectiveOperationException {
        String name = SOURCES.relativize(source).toString().replace(".java", "").replace(File.separatorChar, '.');
        for (Class<?> type : Class.forName(name).getNestMembers()) {
            collect(type, patterns);
        }
    }

    private static void inline(Path source, Map<String, Pattern> patterns) throws IOException {
        INLINE.matcher(Files.readString(source)).results().forEach(found -> {
            String pattern = found.group(1).translateEscapes();
            try {
                patterns.put(source.getFileName() + " " + pattern, Pattern.compile(pattern));
            } catch (PatternSyntaxException replacement) {
                // The argument of Matcher.replaceAll is a replacement, not a pattern.
            }
        });
    }
}
