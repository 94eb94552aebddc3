package org.bandeng.publishing;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bandeng.dialog.check.ScriptCheckReport;
import org.bandeng.dialog.check.ScriptChecker;

/**
 * Caches the checker's reports on drafts. Exploring a script takes seconds, and the editor asks about the same draft after typing,
 * with each trial message and when it publishes.
 */
final class RecentChecks {

    private final Cache<Draft, ScriptCheckReport> reports =
            Caffeine.newBuilder().maximumSize(20).build();

    /** All that a report depends on. Its problems name the paths of the scripts. */
    private record Draft(Map<String, String> texts, Set<String> paths, Set<String> changed) {}

    /** Returns what {@link ScriptChecker#checkChanged} finds in the release's scripts. */
    ScriptCheckReport of(DialogRelease release, Set<String> changed) {
        Set<String> paths = release.scripts().all().stream()
                .map(script -> script.head().file())
                .collect(Collectors.toSet());
        return reports.get(
                new Draft(Map.copyOf(release.texts()), paths, Set.copyOf(changed)),
                draft -> ScriptChecker.checkChanged(release.scripts(), changed));
    }
}
