package org.bandeng.knowledge;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bandeng.community.Owner;
import org.bandeng.community.Owners;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.nlu.question.Faq;
import org.bandeng.publishing.DialogRelease;

/** Finds the owners that the office's own words name: the title of a document, or the questions of an FAQ entry. */
public record NamedOwners(DialogRelease release, Owners owners) {

    /** Reading every wording for each question would take too long. The keys are compared by identity. */
    private static final Cache<Faq, Map.Entry<Owners, Map<Owner, Set<Faq.Entry>>>> ENTRIES =
            Caffeine.newBuilder().weakKeys().build();

    /** Returns the organisation or the estates that a text names; several for half a name. With one estate, it returns none. */
    public List<Owner> in(String text) {
        if (!owners.directory().hasSeveralEstates()) {
            return List.of();
        }
        Optional<Owner> organisation = owners.organisationIn(text);
        // A company may be called after one of its estates.
        String rest = organisation
                .map(found -> text.replace(owners.nameOf(found), " "))
                .orElse(text);
        PlaceReading reading = release.placeIn(rest, owners.directory());
        return reading.namesEstate()
                ? reading.estates().stream().map(Owner::of).toList()
                : organisation.stream().toList();
    }

    /** Returns a question without the estate that it names. The name of an organisation stays whole. */
    public String withoutEstate(String text) {
        if (text.isEmpty()
                || !owners.directory().hasSeveralEstates()
                || owners.organisationIn(text).isPresent()) {
            return text;
        }
        PlaceReading reading = release.placeIn(text, owners.directory());
        String name = reading.written().estate();
        return reading.namesEstate()
                ? text.replace(name + "的", "").replace(name, "").strip()
                : text;
    }

    /** Returns the office's FAQ entries by their owner. An entry for a name that is unknown belongs to nobody. */
    public Map<Owner, Set<Faq.Entry>> entries() {
        var known = ENTRIES.getIfPresent(release.faq());
        if (known == null || !known.getKey().equals(owners)) {
            known = Map.entry(owners, group());
            ENTRIES.put(release.faq(), known);
        }
        return known.getValue();
    }

    private Map<Owner, Set<Faq.Entry>> group() {
        Map<Owner, Set<Faq.Entry>> entries = new HashMap<>();
        for (Faq.Entry entry : release.faq().entries()) {
            if (entry.own()) {
                of(entry)
                        .forEach(owner -> entries.computeIfAbsent(owner, _ -> new HashSet<>())
                                .add(entry));
            }
        }
        return entries;
    }

    private List<Owner> of(Faq.Entry entry) {
        if (!entry.owner().isEmpty()) {
            return owners.named(entry.owner()).stream().toList();
        }
        List<Owner> named = entry.questions().stream()
                .flatMap(question -> in(question).stream())
                .toList();
        return named.isEmpty() ? List.of(Owner.EVERYBODY) : named;
    }
}
