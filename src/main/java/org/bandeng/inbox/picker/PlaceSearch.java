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
import org.bandeng.community.PlaceId;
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

    private final Map<PlaceId, Names> names = new HashMap<>();

    /** A place's full name in its plain spelling, and the other names of it and the places around it. */
    private record Names(String full, String others) {
        String joined() {
            return full + others;
        }
    }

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
                .filter(place -> scope.contains(place.id())
                        && offered.test(place)
                        && (words.isEmpty() || matches(namesOf(place).joined())))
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

    private boolean matches(String known) {
        return words.stream().allMatch(word -> word.matcher(known).find());
    }

    private Names namesOf(Place place) {
        Names known = names.get(place.id());
        if (known == null) {
            Place parent = place.parent() == null
                    ? null
                    : directory.place(place.parent()).orElse(null);
            known = extend(parent == null ? new Names("", "") : namesOf(parent), place);
            names.put(place.id(), known);
        }
        return known;
    }

    private Names extend(Names outer, Place place) {
        StringBuilder others = new StringBuilder(outer.others).append(' ').append(key(place));
        place.aliases().forEach(alias -> others.append(' ').append(plain(alias)));
        directory.formerNamesOf(place).forEach(name -> others.append(' ').append(plain(name)));
        return new Names(outer.full + plain(place.name()), others.toString());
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
