package org.bandeng.inbox.picker;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.Organisation;
import org.bandeng.community.Organisations;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Scope;

/** One search for places in a scope. Each typed word must be in a name or alias of the place, or of a place around it. */
public final class PlaceSearch {
    /** Chinese is typed without spaces, so a number begins a new word. */
    private static final Pattern BEFORE_NUMBER = Pattern.compile("(?<![0-9a-z-])(?=[0-9a-z])");

    private final PlaceDirectory directory;
    private final Scope scope;
    private final String text;
    private final List<Pattern> words;

    /** A town's 2,000 places have about a hundred different names. */
    private final Map<String, String> plainNames = new HashMap<>();

    /** A community or company, which stands for those of its compounds that are in the scope. */
    public record Shorthand(String name, List<Place> compounds) {}

    public PlaceSearch(PlaceDirectory directory, Scope scope, String text) {
        this.directory = directory;
        this.scope = scope;
        this.text = text.strip();
        words = Stream.of(text.split("(?U)\\s+"))
                .map(this::plain)
                .flatMap(BEFORE_NUMBER::splitAsStream)
                .filter(word -> !word.isEmpty())
                .map(PlaceSearch::spellingsOf)
                .toList();
    }

    /** Returns the matching places: the one with exactly this name, and then the larger before the smaller. */
    public List<Place> places(Predicate<Place> offered) {
        return directory.places().stream()
                .filter(place -> scope.contains(place.id()) && offered.test(place) && matches(namesOf(place)))
                .sorted(Comparator.comparing((Place place) -> !place.fullName().equals(text))
                        .thenComparing(Place::kind))
                .toList();
    }

    /** Returns the matching organisations. Somebody who sees only one compound needs no shorthand. */
    public List<Shorthand> shorthands(Organisations organisations) {
        if (inScope(directory.estates()).size() < 2) {
            return List.of();
        }
        return organisations.all().stream()
                .filter(each -> each.kind() != Organisation.Kind.TOWN && matches(plain(each.name())))
                .sorted(Comparator.comparing(Organisation::kind))
                .map(each -> new Shorthand(each.name(), inScope(organisations.compoundsOf(each, directory))))
                .filter(each -> !each.compounds.isEmpty())
                .toList();
    }

    private List<Place> inScope(List<Place> places) {
        return places.stream().filter(place -> scope.contains(place.id())).toList();
    }

    private boolean matches(String names) {
        return words.stream().allMatch(word -> word.matcher(names).find());
    }

    private String namesOf(Place place) {
        if (words.isEmpty()) {
            return "";
        }
        List<Place> parts = directory.selfAndAncestors(place).reversed();
        Stream<String> others = parts.stream()
                .flatMap(part -> Stream.concat(
                        Stream.of(key(part)),
                        Stream.concat(part.aliases().stream(), directory.formerNamesOf(part).stream())
                                .map(this::plain)));
        String fullName = parts.stream().map(part -> plain(part.name())).collect(Collectors.joining());
        return others.collect(Collectors.joining(" ", fullName + " ", ""));
    }

    private String key(Place place) {
        return plainNames.computeIfAbsent(
                place.kind() + " " + place.name(), _ -> place.kind().key(place.name()));
    }

    private String plain(String name) {
        return plainNames.computeIfAbsent(" " + name, _ -> Place.Kind.SPOT.key(name));
    }

    /** 3栋 finds 3号楼, but not 13号楼. */
    private static Pattern spellingsOf(String word) {
        String start = Character.isDigit(word.charAt(0)) ? "(?<![0-9])" : "";
        return Pattern.compile(Stream.of(Place.Kind.values())
                .map(kind -> kind.key(word))
                .distinct()
                .map(Pattern::quote)
                .collect(Collectors.joining("|", start + "(?:", ")")));
    }
}
