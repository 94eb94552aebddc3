package org.bandeng.dialog;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All scripts and their standard replies. Also holds older revisions for conversations that started with them. */
public final class Scripts {

    private final Map<String, Script> byName = new LinkedHashMap<>();
    private final Map<String, Script> byEvent = new HashMap<>();
    private final List<Script> ticketScripts;
    private final List<Script> reportScripts;
    /** The limit on older revisions. A day of editing leaves fewer than this in use. */
    private static final int MAX_OLDER_REVISIONS = 500;

    private final Map<String, Script> older = new LinkedHashMap<>();
    private final PhraseLookup<Script> starts = new PhraseLookup<>();
    private final StandardReplies standardReplies;

    public Scripts(Collection<Script> scripts, StandardReplies standardReplies) {
        scripts.forEach(script -> byName.put(script.name(), script));
        byName.values().forEach(script -> script.head().events().forEach(event -> byEvent.putIfAbsent(event, script)));
        this.ticketScripts =
                byName.values().stream().filter(Script::opensTicket).toList();
        this.reportScripts = ticketScripts.stream()
                .filter(script -> !script.answersQuestions())
                .toList();
        byName.values()
                .forEach(script -> script.head().starts().stream().sorted().forEach(word -> starts.add(word, script)));
        this.standardReplies = standardReplies;
    }

    /** Returns a copy that also holds the given older revisions. */
    public Scripts withOlder(Collection<Script> revisions) {
        Scripts all = new Scripts(byName.values(), standardReplies);
        all.older.putAll(older);
        revisions.forEach(script -> all.older.put(script.name() + "@" + script.revision(), script));
        return all;
    }

    /** Returns a copy that also holds the scripts of a previous release as older revisions. */
    public Scripts withOlderOf(Scripts before) {
        Scripts all = withOlder(before.older.values());
        before.byName.values().stream()
                .filter(script -> !named(script.name())
                        .filter(present -> present.revision().equals(script.revision()))
                        .isPresent())
                .forEach(script -> all.older.put(script.name() + "@" + script.revision(), script));
        while (all.older.size() > MAX_OLDER_REVISIONS) {
            all.older.remove(all.older.keySet().iterator().next());
        }
        return all;
    }

    public Collection<Script> all() {
        return byName.values();
    }

    /** Returns the scripts that open a ticket. */
    public List<Script> ticketScripts() {
        return ticketScripts;
    }

    /** Returns the scripts that open a ticket for anything but a question. */
    public List<Script> reportScripts() {
        return reportScripts;
    }

    public StandardReplies standardReplies() {
        return standardReplies;
    }

    public Optional<Script> named(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Finds the target script of a step. Falls back to a deleted script, because older revisions may still refer to it. */
    Optional<Script> target(String name) {
        return named(name)
                .or(() -> older.values().stream()
                        .filter(script -> script.name().equals(name))
                        .reduce((earlier, later) -> later));
    }

    /** Finds the revision that a dialog started with, or the current one if that is unavailable. */
    public Optional<Script> of(DialogFrame state) {
        Script present = byName.get(state.dialog());
        if (present != null && present.revision().equals(state.revision())) {
            return Optional.of(present);
        }
        Script old = older.get(state.dialog() + "@" + state.revision());
        return Optional.ofNullable(old == null ? present : old);
    }

    /** Whether the revision that a dialog started with is available. */
    public boolean has(DialogFrame state) {
        return of(state)
                .filter(script -> script.revision().equals(state.revision()))
                .isPresent();
    }

    /** Finds the script whose start phrase is {@code words}, ignoring whitespace and a trailing 。 or 啊. */
    public Optional<Script> startedBy(String words) {
        return starts.find(words);
    }

    /** Returns the script that answers questions. */
    public Optional<Script> faq() {
        return all().stream().filter(Script::answersQuestions).findFirst();
    }

    /** The script for an event such as {@code subscribe}. */
    public Optional<Script> forEvent(String event) {
        return Optional.ofNullable(byEvent.get(event));
    }
}
