package org.bandeng.conversation.release;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.TinyScripts;
import org.bandeng.nlu.Faq;

/** Serves one release from memory. Nothing is loaded or trained. */
public final class FixedDialogs extends PublishedDialogs {

    private final DialogRelease release;

    public FixedDialogs(Map<String, String> texts, Script... scripts) {
        super(new DialogProperties(Path.of("unused")), null, null, null, null, Path.of("unused"));
        release = new DialogRelease(
                TinyScripts.scripts(scripts),
                null,
                BusinessCalendar.alwaysOpen(),
                new Announcements(List.of()),
                Faq.NONE,
                Map.of(),
                null,
                texts);
    }

    @Override
    public DialogRelease release() {
        return release;
    }
}
