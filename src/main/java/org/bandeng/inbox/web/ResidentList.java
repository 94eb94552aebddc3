package org.bandeng.inbox.web;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.CharacterVariants;
import org.bandeng.chinese.FlatPattern;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Scope;
import org.bandeng.community.household.FlatAddress;
import org.bandeng.community.household.Household;
import org.bandeng.community.household.Households;
import org.bandeng.community.household.Occupant;
import org.bandeng.community.household.OccupantRepository;
import org.bandeng.community.household.SearchKey;
import org.bandeng.inbox.QueueRepository;
import org.jspecify.annotations.Nullable;

/** What the page 居民 shows of the households in the user's area. Pure. */
record ResidentList(Households households, PlaceDirectory directory) {
    private static final int MAX_BUILDINGS = 60;

    /**
     * A resident with their home.
     *
     * @param household null if their address is no listed flat in the user's area; so is {@code evidence}
     */
    record Row(
            QueueRepository.Contact contact,
            String name,
            String address,
            @Nullable Household household,
            Household.@Nullable Evidence evidence) {}

    Row row(QueueRepository.Contact contact) {
        String address = directory.nameOf(contact.homeId()) + contact.homeRoom();
        return Optional.ofNullable(contact.homeId())
                .flatMap(door -> households.at(new FlatAddress(door, contact.homeRoom())))
                .flatMap(home -> home.links().stream()
                        .filter(link -> link.claim().id().value() == contact.id())
                        .findFirst()
                        .map(link -> new Row(contact, link.name(), address, home, link.evidence())))
                .orElseGet(() -> new Row(contact, contact.name(), address, null, null));
    }

    /** Finds households by a name, a tag, a whole telephone number or plate, or their address. An empty text finds none. */
    List<Household> search(String words) {
        String phone = PhoneNumber.normalize(words);
        Set<SearchKey> plates = SearchKey.platesIn(words);
        Optional<FlatPattern> flat = FlatPattern.of(words);
        // A town has 15,000 households, so one matcher serves all, and the loops make no streams.
        Matcher matcher = Pattern.compile(
                        CharacterVariants.startOfNumber(words) + CharacterVariants.regex(words),
                        Pattern.CASE_INSENSITIVE)
                .matcher("");
        Predicate<String> matches = text ->
                matcher.reset(text).find() || (flat.isPresent() && flat.get().isIn(text));
        Map<PlaceId, String> doors = new HashMap<>();
        return words.isEmpty()
                ? List.of()
                : households.all().stream()
                        .filter(home -> hasOccupant(home, phone, matches)
                                || (!plates.isEmpty()
                                        && !home.occupantsWith(plates).isEmpty())
                                || matches.test(
                                        doors.computeIfAbsent(home.flat().door(), directory::nameOf)
                                                + home.flat().room()))
                        .toList();
    }

    private static boolean hasOccupant(Household home, String phone, Predicate<String> matches) {
        for (OccupantRepository.Entry entry : home.entries()) {
            Occupant occupant = entry.occupant();
            if (occupant.phones().contains(phone)
                    || matches.test(occupant.name())
                    || (!occupant.tags().isEmpty() && occupant.tags().stream().anyMatch(matches))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the one estate whose buildings are listed; empty if all of the scope's buildings fit on the page. */
    Optional<Place> estateToList(Scope scope, long wanted) {
        List<Place> estates = directory.estates().stream()
                .filter(estate -> scope.contains(estate.id()))
                .toList();
        long buildings = directory.ofKind(Place.Kind.BUILDING).stream()
                .filter(building -> scope.contains(building.id()))
                .count();
        return estates.size() < 2 || buildings <= MAX_BUILDINGS
                ? Optional.empty()
                : Optional.of(directory
                        .place(new PlaceId(wanted))
                        .filter(place -> scope.contains(place.id()))
                        .orElse(estates.getFirst()));
    }

    /** @param estate null for all of the scope */
    List<Households.Reach> reach(Scope scope, @Nullable Place estate) {
        return households.reach(
                directory,
                estate == null ? scope : scope.within(directory.idsOf(place -> directory.isWithin(place, estate))));
    }
}
