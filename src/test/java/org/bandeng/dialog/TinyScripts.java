package org.bandeng.dialog;

import java.util.List;
import java.util.Map;
import org.bandeng.dialog.yaml.DialogFiles;

/** Compiles scripts of a few lines, for tests that do not need the shipped dialogs. */
public final class TinyScripts {

    private TinyScripts() {}

    /** Compiles a script whose title is its name. The body starts at line 5. */
    public static Script script(String name, String body) {
        return DialogFiles.script(
                name + ".yaml",
                "dialog: %1$s\ntitle: %1$s\npurpose: 试试\nowner: 测试\n".formatted(name) + body,
                scripts());
    }

    public static Scripts scripts(Script... scripts) {
        return new Scripts(List.of(scripts), new StandardReplies(Map.of(), Map.of()));
    }
}
