package org.bandeng.nlu.danger;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.bandeng.chinese.WordList;
import org.springframework.core.io.ClassPathResource;
import org.yaml.snakeyaml.Yaml;

/** The word lists of {@code understanding/emergency-words.yaml}, which explains each. */
enum EmergencyWords {
    RESCUERS,
    AMBULANCE,
    CALLED,
    ABOUT_CALL,
    NOT_CALLED,
    NO_CALL,
    TICKET_ACCEPTED,
    DEVICES,
    LIFT,
    NOT_LIFT,
    FLOOD,
    ENCLOSURE,
    VEHICLE,
    NOT_VEHICLE,
    BLOCKS,
    DISTRESS,
    POISON,
    SWALLOWED,
    CUT,
    NOT_DONE,
    HELD_UP,
    FIRE_ENGINE,
    PATIENT_TRANSPORT,
    NOT_TRANSPORT,
    NO_WAY,
    WAITING;

    private static final Map<EmergencyWords, WordList> LISTS = indexed(read());

    boolean occurIn(String text) {
        return words().occursIn(text.toLowerCase(Locale.ROOT));
    }

    String removeFrom(String text) {
        return replaceIn(text, "_");
    }

    String replaceIn(String text, String replacement) {
        return words().replaceIn(text, replacement);
    }

    private WordList words() {
        return Objects.requireNonNull(LISTS.get(this));
    }

    private static Map<EmergencyWords, WordList> indexed(Map<String, List<String>> file) {
        Map<EmergencyWords, WordList> lists = new EnumMap<>(EmergencyWords.class);
        for (EmergencyWords list : values()) {
            String key = list.name().toLowerCase(Locale.ROOT).replace('_', '-');
            lists.put(list, new WordList(Objects.requireNonNull(file.get(key), key)));
        }
        return lists;
    }

    static <T> Map<String, T> read() {
        try (InputStream file = new ClassPathResource("understanding/emergency-words.yaml").getInputStream()) {
            return new Yaml().load(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
