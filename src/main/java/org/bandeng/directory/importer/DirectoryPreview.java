package org.bandeng.directory.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bandeng.community.Organisation;
import org.springframework.util.DigestUtils;

/**
 * What files would change, or have changed.
 *
 * @param changes empty unless the reading is complete
 * @param organisations the kinds of those that are added, by their names
 */
public record DirectoryPreview(
        DirectoryReading reading,
        List<DirectoryChange> changes,
        Map<String, Organisation.Kind> organisations,
        boolean imported) {

    /** Returns the names of the added organisations by the code of their kind. */
    public Map<String, String> organisationsByKind() {
        return organisations.entrySet().stream()
                .collect(Collectors.groupingBy(
                        each -> each.getValue().code(),
                        TreeMap::new,
                        Collectors.mapping(Map.Entry::getKey, Collectors.joining("、"))));
    }

    /** Returns a digest by which an import makes sure that it does what the user has seen. */
    public String digest() {
        return DigestUtils.md5DigestAsHex(changes.toString().getBytes(UTF_8));
    }

    public List<DirectoryChange> changesOf(boolean people, int limit) {
        return changes.stream()
                .filter(change -> change.ofPerson() == people)
                .limit(limit)
                .toList();
    }

    public long count(boolean people, String type) {
        return changes.stream()
                .filter(change -> change.ofPerson() == people && change.type().equals(type))
                .count();
    }

    /** Returns the codes of the changes' columns. */
    public List<String> columnsOf(boolean people) {
        return (people ? Field.OF_PEOPLE : Field.OF_PLACES)
                .stream().map(Field::code).toList();
    }

    /** Returns whether some place may get another company, which takes its open tickets along. */
    public boolean replacesOffices() {
        return changes.stream().anyMatch(DirectoryChange::replacesOffice);
    }
}
