package org.bandeng.publishing;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.assertj.core.util.Files;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Template;
import org.bandeng.dialog.TinyScripts;
import org.bandeng.nlu.question.Faq;
import org.bandeng.ticket.routing.Routing;
import org.bandeng.yaml.YamlFile;
import org.bandeng.yaml.YamlMap;

/** Serves one release from memory. Nothing is loaded or trained. */
public final class FixedDialogs extends PublishedDialogs {

    private final DialogRelease release;

    public FixedDialogs(Map<String, String> texts, Script... scripts) {
        this(texts, null, Map.of(), scripts);
    }

    private FixedDialogs(
            Map<String, String> texts, NotificationTexts notices, Map<Class<?>, Object> features, Script... scripts) {
        super(new DialogProperties(Path.of("unused")), null, null, null, null, Path.of("unused"));
        release = new DialogRelease(
                TinyScripts.scripts(scripts),
                notices,
                BusinessCalendar.alwaysOpen(),
                new Announcements(List.of()),
                Faq.NONE,
                features,
                null,
                texts);
    }

    /** Adds the shipped notices and the default routing, whose highest level is the community. */
    public static FixedDialogs withNotices(Script... scripts) {
        YamlMap top = new YamlFile("notices.yaml")
                .read(Files.contentOf(Path.of("dialogs/notices/notices.yaml").toFile(), StandardCharsets.UTF_8))
                .orElseThrow();
        Map<String, Template> wording =
                top.names().stream().collect(Collectors.toMap(name -> name, name -> new Template(top.text(name))));
        return new FixedDialogs(
                Map.of(), new NotificationTexts(wording), Map.of(Routing.class, Routing.DEFAULT), scripts);
    }

    @Override
    public DialogRelease release() {
        return release;
    }
}
