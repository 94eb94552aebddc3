package org.bandeng.dialog.yaml;

import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.dialog.slot.SlotType;
import org.bandeng.yaml.YamlMap;

/** Reads the slot type of a question. */
final class SlotTypeReader {

    private static final long DEFAULT_MAX = 999_999_999;

    private SlotTypeReader() {}

    static SlotType of(YamlMap map) {
        String accept = map.optionalText("accept").orElse("text");
        allowOnlyForType(map, accept, "number", "min", "max", "unit");
        allowOnlyForType(map, accept, "text", "sentence");
        allowOnlyForType(map, accept, "time", "when");
        allowOnlyForType(map, accept, "place", "home", "if needed", "estate only");
        return switch (accept) {
            case "text" -> SlotType.text(map.flag("sentence"));
            case "number" -> number(map);
            case "time" -> SlotType.time(map.optionalText("when").orElse("any"));
            case "place" ->
                new PlaceSlot(!map.has("home") || map.flag("home"), map.flag("if needed"), map.flag("estate only"));
            default -> SlotType.plain(accept);
        };
    }

    private static void allowOnlyForType(YamlMap map, String accept, String belongsTo, String... keys) {
        for (String key : keys) {
            if (map.has(key) && !accept.equals(belongsTo)) {
                map.problemAt(key, "\"%s\" goes with \"accept: %s\" only".formatted(key, belongsTo));
            }
        }
    }

    private static SlotType number(YamlMap map) {
        long min = map.number("min", 0);
        long max = map.number("max", DEFAULT_MAX);
        if (min > max) {
            map.problemAt(
                    "min", "no number is at least %d and at most %d; residents could never answer".formatted(min, max));
        }
        return SlotType.number(min, max, map.optionalText("unit").orElse(""));
    }
}
