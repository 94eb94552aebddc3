package org.bandeng.publishing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.YamlFile;

/** What a dialog folder will contain after an update. Planning writes nothing. */
public final class UpdatePlan {

    /** The first release kept a script's examples in the script. */
    private static final Pattern INLINE_EXAMPLES = Pattern.compile("(?m)^examples:\\n(?:(?: [^\\n]*+)?\\n)++");

    private final Map<String, String> office;
    private final Map<String, String> shipped;
    private final MergeBases bases;

    private final Map<String, String> texts;
    private final Map<String, String> shippedRevisions = new HashMap<>();
    private final Map<String, String> revisions = new TreeMap<>();
    private final Map<String, String> baseRevisions = new HashMap<>();
    private final Set<String> merged = new TreeSet<>();

    /**
     * Plans the update. All maps are by file name.
     *
     * @param recorded the folder's {@link ShippedRevisions}
     * @param earlier the texts of earlier releases, oldest first
     */
    UpdatePlan(
            Map<String, String> office,
            Map<String, String> recorded,
            Map<String, String> shipped,
            Supplier<List<Map<String, String>>> earlier) {
        this.office = office;
        this.shipped = shipped;
        this.bases = new MergeBases(office, recorded, shipped, earlier);
        this.texts = new TreeMap<>(office);
        shipped.forEach((file, text) -> shippedRevisions.put(file, DialogFiles.revision(text)));
        revisions.putAll(shippedRevisions);
        // In the order of the names, which puts a script's examples before the script.
        new TreeMap<>(shipped).forEach(this::deliver);
        retire();
    }

    /** Whether the update changes any file. */
    public boolean hasChanges() {
        return !texts.equals(office);
    }

    /** Whether the folder is empty, so that there is nothing to save first. */
    public boolean isInstallation() {
        return office.isEmpty();
    }

    Map<String, String> before() {
        return office;
    }

    Map<String, String> after() {
        return texts;
    }

    Map<String, String> revisions() {
        return revisions;
    }

    /** Returns the files that contain both the office's changes and ours. */
    Set<String> merged() {
        return merged;
    }

    /** Returns the files that lack our changes. */
    Set<String> conflicts() {
        return shippedRevisions.entrySet().stream()
                .filter(file -> !file.getValue().equals(revisions.get(file.getKey())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether a release shipped exactly this file. */
    boolean isOurs(String file, String text) {
        return bases.isOurs(file, text);
    }

    private void deliver(String file, String ours) {
        String present = office.get(file);
        if (present == null) {
            String script = file.replace(DialogFiles.EXAMPLES, ".yaml");
            if (!bases.wasDelivered(file) && (office.containsKey(script) || !bases.wasDelivered(script))) {
                texts.put(file, withoutTakenStarts(file, ours));
            }
        } else if (!present.equals(ours)) {
            String own = TextMerge.normalized(present);
            bases.of(file, own).ifPresentOrElse(base -> update(file, base, own, ours), () -> keep(file));
        }
    }

    /** A new script leaves a start phrase to the script that the office has given it. The account's menu may send that phrase. */
    private String withoutTakenStarts(String file, String ours) {
        if (isInstallation() || !DialogFiles.isScript(file)) {
            return ours;
        }
        List<String> starts = startsOf(ours);
        List<String> free = new ArrayList<>(starts);
        office.forEach((name, text) -> {
            if (DialogFiles.isScript(name)) {
                List<String> delivered = bases.of(name, TextMerge.normalized(text))
                        .map(UpdatePlan::startsOf)
                        .orElse(List.of());
                free.removeIf(start -> startsOf(text).contains(start) && !delivered.contains(start));
            }
        });
        return ours.replace("\nstart: " + starts, "\nstart: " + free);
    }

    private static List<String> startsOf(String script) {
        return new YamlFile("").read(script).map(top -> top.texts("start")).orElse(List.of());
    }

    private void update(String file, String base, String own, String ours) {
        baseRevisions.put(file, DialogFiles.revision(base));
        if (base.equals(ours)) {
            return;
        }
        Optional<String> next = own.equals(base) ? Optional.of(ours) : merge(file, base, own, ours);
        next.ifPresentOrElse(text -> texts.put(file, text), () -> keep(file));
        if (next.isPresent() && !own.equals(base)) {
            merged.add(file);
        }
    }

    private Optional<String> merge(String file, String base, String own, String ours) {
        if (file.endsWith(DialogFiles.EXAMPLES)) {
            return Optional.of(TextMerge.mergeLists(base, own, ours));
        }
        if (file.equals(TemplateMerge.FILE)) {
            return TemplateMerge.merge(base, own, ours);
        }
        Matcher baseExamples = INLINE_EXAMPLES.matcher(base);
        Matcher ownExamples = INLINE_EXAMPLES.matcher(own);
        String examplesFile = file.replace(".yaml", DialogFiles.EXAMPLES);
        String examples = texts.get(examplesFile);
        if (examples == null || !baseExamples.find() || !ownExamples.find()) {
            return TextMerge.merge(base, own, ours);
        }
        String moved = TextMerge.mergeLists(baseExamples.group(), ownExamples.group(), examples);
        Optional<String> script = TextMerge.merge(baseExamples.replaceFirst(""), ownExamples.replaceFirst(""), ours);
        if (script.isPresent()) {
            texts.put(examplesFile, moved);
        }
        return script;
    }

    /** Leaves the office's file in force. Its base stays on record, so that a later start can try the merge again. */
    private void keep(String file) {
        texts.put(file, Objects.requireNonNull(office.get(file)));
        merged.remove(file);
        revisions.compute(file, (name, ours) -> baseRevisions.get(name));
    }

    /** Removes the files that we no longer ship, unless the office has changed them or one of its scripts leads to them. */
    private void retire() {
        Set<String> unchanged = office.entrySet().stream()
                .filter(file -> !shipped.containsKey(file.getKey()))
                .filter(file -> {
                    String own = TextMerge.normalized(file.getValue());
                    return bases.of(file.getKey(), own).filter(own::equals).isPresent();
                })
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        Set<String> staying = new HashSet<>(texts.keySet());
        staying.removeAll(unchanged);
        unchanged.stream().filter(file -> !isCalledBy(staying, file)).forEach(texts::remove);
    }

    /**
     * Changes the plan so that it may no longer have these problems. It tries the smallest step first.
     *
     * @return false if nothing is left to try
     */
    boolean avoid(List<Problem> problems) {
        Set<String> faulty = problems.stream()
                .map(problem -> problem.file().replaceFirst(".*/", ""))
                .collect(Collectors.toSet());
        String messages = problems.toString();
        return installDeleted(file -> isCalledBy(faulty, file) || handlesMissingEvent(file, messages))
                || holdBack(file -> faulty.contains(file) && merged.contains(file))
                || holdBack(faulty::contains)
                || holdBack(file -> isCalledBy(faulty, file))
                || holdBack(merged::contains);
    }

    private boolean installDeleted(Predicate<String> needed) {
        List<String> files = shipped.keySet().stream()
                .filter(file -> !texts.containsKey(file) && needed.test(file))
                .toList();
        files.forEach(file -> texts.put(file, Objects.requireNonNull(shipped.get(file))));
        return !files.isEmpty();
    }

    private boolean holdBack(Predicate<String> suspect) {
        List<String> files = office.keySet().stream()
                .filter(file -> shipped.containsKey(file) && !Objects.equals(texts.get(file), office.get(file)))
                .filter(suspect)
                .toList();
        files.forEach(this::keep);
        return !files.isEmpty();
    }

    private boolean isCalledBy(Set<String> callers, String file) {
        Pattern call =
                Pattern.compile("(?m)- (?:call|go to): *" + Pattern.quote(file.replace(".yaml", "")) + "(?![\\w-])");
        return callers.stream()
                .anyMatch(caller -> call.matcher(texts.getOrDefault(caller, "")).find());
    }

    private boolean handlesMissingEvent(String file, String messages) {
        return DialogFiles.eventsOf(shipped.getOrDefault(file, "")).stream()
                .anyMatch(event -> messages.contains("\"on: " + event + "\""));
    }
}
