package org.bandeng.inbox;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceRepository;
import org.bandeng.data.ValidationException;
import org.bandeng.dialog.Script;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Ticket;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Looks up the categories, places and place aliases with which staff correct a ticket. */
@Component
@RequiredArgsConstructor
public class CorrectionOptions {

    /** Few enough to read at a glance. */
    private static final int MAX_SUGGESTIONS = 2;

    /** An alias must not start with a digit, which would be read as a building number: 老锅炉房, but not 3号公寓. */
    private static final Pattern ALIAS = Pattern.compile("\\p{IsHan}[\\p{L}\\p{N}·]{2,19}");

    private final PublishedDialogs dialogs;
    private final PlaceRepository places;

    /** Returns the titles of all ticket categories, by name. */
    public Map<String, String> categories() {
        Map<String, String> titles = new LinkedHashMap<>();
        dialogs.scripts().all().stream()
                .filter(Script::opensTicket)
                .forEach(script -> titles.put(script.name(), script.head().title()));
        return titles;
    }

    /** Suggests other categories for the ticket, most probable first. */
    public Map<String, String> suggestCategories(Ticket ticket) {
        Map<String, String> titles = categories();
        List<String> likely = new ArrayList<>(
                ticket.words().isEmpty() ? List.of() : dialogs.release().categoriesOf(ticket.words()));
        likely.remove(ticket.category());
        Map<String, String> guesses = new LinkedHashMap<>();
        likely.stream()
                .filter(titles::containsKey)
                .limit(MAX_SUGGESTIONS)
                .forEach(category -> guesses.put(category, titles.getOrDefault(category, "")));
        return guesses;
    }

    /** Finds the place with this full name. */
    public Mono<Place> place(String fullName) {
        return places.directory()
                .flatMap(directory -> Mono.justOrEmpty(directory.places().stream()
                        .filter(place -> place.fullName().equals(fullName.strip()))
                        .findFirst()));
    }

    /**
     * Finds a place by its full name, or else parses the words like a resident's message. Returns empty if that finds no place
     * or several.
     */
    public Mono<Place> resolvePlace(String words) {
        return place(words)
                .switchIfEmpty(Mono.defer(() -> places.directory().flatMap(directory -> {
                    List<Place> read =
                            dialogs.release().placeIn(words, directory).places();
                    return read.size() == 1 ? Mono.just(read.get(0)) : Mono.empty();
                })));
    }

    /** Returns the room that a typed place ends with, such as 101 in 2号楼2单元101; empty if it has none. */
    public Mono<String> roomIn(String place) {
        return places.directory()
                .map(directory -> dialogs.release().placeIn(place, directory).room())
                .filter(room -> !room.isEmpty());
    }

    /** Returns whether the name can be an alias of the place: it must be neither an ordinary word nor the name of another place. */
    public Mono<Boolean> isValidAlias(String name, Place place) {
        if (!ALIAS.matcher(name).matches() || dialogs.release().isCommonWord(name)) {
            return Mono.just(false);
        }
        return places.directory().map(directory -> {
            PlaceReading read = dialogs.release().placeIn(name, directory);
            return !read.named() || read.places().equals(List.of(place));
        });
    }

    /** Returns the most probable category of a text, or an empty string if there is none. */
    public String categoryOf(String words) {
        DialogRelease release = dialogs.release();
        return release.categoriesOf(words).stream()
                .filter(categories()::containsKey)
                .findFirst()
                .map(guess -> release.scripts()
                        .named(guess)
                        .map(script ->
                                release.forCommunityIfPrivate(script, words).name())
                        .orElse(guess))
                .filter(any -> !words.isBlank())
                .orElse("");
    }

    /** Returns the title of a category. Throws {@link ValidationException} if there is no such category. */
    public String titleOf(String category) {
        return Optional.ofNullable(categories().get(category))
                .orElseThrow(() -> new ValidationException("category", ""));
    }
}
