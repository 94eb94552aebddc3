package org.bandeng.publishing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bandeng.dialog.yaml.DialogFiles;
import org.springframework.util.function.SingletonSupplier;

/** Finds the shipped text from which each file of an office started. */
final class MergeBases {

    private final Map<String, String> office;
    private final Map<String, String> recorded;
    private final Map<String, String> shipped;

    /** All releases, oldest first. The last one is this program. */
    private final SingletonSupplier<List<Map<String, String>>> releases;

    /** The releases that the folder can have seen, latest first. */
    private final SingletonSupplier<List<Map<String, String>>> seen;

    /** @param recorded the revision of each file's base; empty for a folder that has no {@link ShippedRevisions} */
    MergeBases(
            Map<String, String> office,
            Map<String, String> recorded,
            Map<String, String> shipped,
            Supplier<List<Map<String, String>>> earlier) {
        this.office = office;
        this.recorded = recorded;
        this.shipped = shipped;
        this.releases = SingletonSupplier.of(
                () -> Stream.concat(earlier.get().stream(), Stream.of(shipped)).toList());
        this.seen = SingletonSupplier.of(this::findSeen);
    }

    /** Whether the folder once got this file from us. If it lacks the file now, the office has deleted it. */
    boolean wasDelivered(String file) {
        return recorded.isEmpty()
                ? !office.isEmpty() && seen.obtain().get(0).containsKey(file)
                : recorded.containsKey(file);
    }

    /** Whether a release shipped exactly this text. */
    boolean isOurs(String file, String text) {
        return texts(releases.obtain(), file).anyMatch(text::equals);
    }

    /** Returns the base of the office's text; empty if the office wrote the file itself. */
    Optional<String> of(String file, String text) {
        String revision = recorded.get(file);
        if (revision == null) {
            return recorded.isEmpty() ? guess(file, text) : Optional.empty();
        }
        return Stream.of(text, shipped.getOrDefault(file, text))
                .filter(each -> DialogFiles.revision(each).equals(revision))
                .findFirst()
                .or(() -> texts(releases.obtain(), file)
                        .filter(each -> DialogFiles.revision(each).equals(revision))
                        .findFirst())
                .or(() -> guess(file, text));
    }

    /** Releases without a record left edited files behind, so a file can be older than its folder. */
    private Optional<String> guess(String file, String text) {
        return isOurs(file, text)
                ? Optional.of(text)
                : texts(seen.obtain(), file).min(Comparator.comparingInt(base -> distance(base, text)));
    }

    /** The folder is from the release with which it has most files in common. */
    private List<Map<String, String>> findSeen() {
        List<Map<String, String>> all = releases.obtain();
        Map<String, String> own =
                all.stream().max(Comparator.comparingLong(this::filesInCommon)).orElseThrow();
        List<Map<String, String>> latestFirst = new ArrayList<>();
        all.subList(0, all.indexOf(own) + 1).forEach(release -> latestFirst.add(0, release));
        return latestFirst;
    }

    private long filesInCommon(Map<String, String> release) {
        return office.entrySet().stream()
                .filter(file -> TextMerge.normalized(file.getValue()).equals(release.get(file.getKey())))
                .count();
    }

    private static Stream<String> texts(List<Map<String, String>> releases, String file) {
        return releases.stream().map(release -> release.get(file)).filter(Objects::nonNull);
    }

    private static int distance(String base, String text) {
        return TextMerge.difference(base, text).stream()
                .mapToInt(edit -> edit.getLengthA() + edit.getLengthB())
                .sum();
    }
}
