package org.bandeng.inbox.web;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.CharacterVariants;
import org.bandeng.chinese.FlatPattern;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.household.FlatAddress;
import org.bandeng.community.household.Household;
import org.bandeng.community.household.Households;
import org.bandeng.community.household.SearchKey;
import org.bandeng.inbox.QueueRepository;
import org.jspecify.annotations.Nullable;

/** What the page 居民 shows of the households in the user's area. Pure. */
record ResidentList(Households households, PlaceDirectory directory) {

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
        Predicate<String> matches = Pattern.compile(
                        CharacterVariants.startOfNumber(words) + CharacterVariants.regex(words),
                        Pattern.CASE_INSENSITIVE)
                .asPredicate()
                .or(text -> flat.filter(wanted -> wanted.isIn(text)).isPresent());
        return words.isEmpty()
                ? List.of()
                : households.all().stream()
                        .filter(home -> home.occupants().stream()
                                        .anyMatch(each -> each.phones().contains(phone))
                                || (!plates.isEmpty()
                                        && !home.occupantsWith(plates).isEmpty())
                                || texts(home).anyMatch(matches))
                        .toList();
    }

    private Stream<String> texts(Household home) {
        String address = directory.nameOf(home.flat().door()) + home.flat().room();
        return Stream.of(List.of(address), home.names(), home.tags()).flatMap(List::stream);
    }

    /** Returns how many households have each tag. */
    Map<String, Long> tags() {
        return households.all().stream()
                .flatMap(home -> home.tags().stream())
                .collect(Collectors.groupingBy(tag -> tag, TreeMap::new, Collectors.counting()));
    }
}
