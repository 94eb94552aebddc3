package org.bandeng.interpreter.english;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.EnglishText;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.nlu.EnglishClassifier;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.danger.EnglishSigns;

/** Reads English text by the lists in {@code notices-english.yaml}. */
public record EnglishWords(NotificationTexts texts, PlaceDirectory directory) {

    private static final String OUTDOORS = "旁边";
    private static final int LONGEST_SPOT = 8;
    private static final Pattern ONLY_FLOOR = Pattern.compile("[0-9]+层");
    private static final Pattern LATIN_WORD = Pattern.compile("[A-Za-z]{2}|[0-9]-[0-9]");

    /** Returns a reader for the rest of a turn that is in English. */
    public static MessageReader reader(MessageReader chinese, NotificationTexts texts, EnglishClassifier categories) {
        EnglishWords words = new EnglishWords(texts, chinese.directory());
        return new MessageReader(
                chinese.understanding().inEnglish(categories, text -> words.gloss(text, categories)),
                chinese.directory(),
                chinese.home(),
                chinese.now(),
                chinese.estate());
    }

    /** Returns whether a text has a phrase of the notice {@code english-LIST-words}. */
    public boolean has(String list, String text) {
        return EnglishText.of(text).hasAny(texts.words("english-" + list).words());
    }

    /** Returns what a text has beside the phrases of these lists. */
    public EnglishText without(String text, String... lists) {
        EnglishText rest = EnglishText.of(text);
        for (String list : lists) {
            rest = rest.without(texts.words("english-" + list).words());
        }
        return rest;
    }

    /** Returns whether a few words say where something is, as "behind the supermarket" does. */
    public boolean isSpot(String text) {
        return spotIn(text).equals(OUTDOORS)
                && EnglishText.of(text).words().size() <= LONGEST_SPOT
                && !has("fault", text);
    }

    private String spotIn(String text) {
        return texts.rows("english-spots").stream()
                .filter(EnglishText.of(text)::hasAny)
                .map(row -> row.get(0))
                .findFirst()
                .orElse("");
    }

    /** Returns the address in Chinese; empty if the text names none. */
    String address(String text) {
        return new EnglishPlaces(texts, directory).toChinese(PlainText.withoutCodes(text));
    }

    /**
     * Each list gives one Chinese word that the patterns know: 不对 for a correction, 我家, 坏了, and 老人 for somebody who may be in danger. The
     * other words follow in their hashed form, so that a sentence is not taken for a bare address.
     */
    private String gloss(String text, EnglishClassifier categories) {
        if (!LATIN_WORD.matcher(text).find()) {
            return text;
        }
        // The room may be the complainant's own, and a knock at that door would give them away.
        boolean complains =
                NeighbourComplaint.in(categories.guesses(text).get(0).category(), text)
                                .isPresent()
                        && EnglishSigns.in(text).isEmpty()
                        && !QuestionForms.isQuestion(text);
        String address = complains ? address(text).replaceFirst("[0-9]+室$", "") : address(text);
        // The writer's own floor is the place only of a fault in their flat, which the Chinese reader can tell.
        if (ONLY_FLOOR.matcher(address).matches() && EnglishPlaces.namesOwnFloor(text)) {
            address = "我住" + address;
        }
        // Beside a named spot such as a gate, the word would become a part of the place.
        String spot = address.isEmpty() || address.contains("号楼") ? spotIn(text) : "";
        String rest = String.join(
                        " ", without(text, "correction", "address", "courtesy").words())
                .replaceAll("[0-9]+(?: (?:st|nd|rd|th)\\b)?", "");
        return Stream.of(
                        has("correction", text) ? "不对" : "",
                        (!has("home", text) ? address : address.isEmpty() ? "我家" : address + "家里")
                                + spot
                                + (has("fault", text) ? "坏了" : ""),
                        PlainText.of(EnglishText.hashed(rest)),
                        has("worry", text) ? "老人" : "")
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("，"));
    }
}
