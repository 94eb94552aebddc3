package org.bandeng.studio.evaluation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bandeng.community.Place;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.place.PlaceReading;

/** Measures how well places are parsed. */
final class PlaceScores {

    private PlaceScores() {}

    /** Returns the accuracy overall, for the place, and for floor and room. Also lists every error. */
    static Map<String, Object> of(List<Map<String, String>> rows, List<Analysis> analyses) {
        int exact = 0;
        int places = 0;
        int doors = 0;
        List<String> wrong = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            Map<String, String> row = rows.get(i);
            PlaceReading reading = analyses.get(i).place();
            boolean place = row.getOrDefault("place", "").equals(format(reading));
            String door = row.getOrDefault("floor", "") + "/" + row.getOrDefault("room", "");
            String read = reading.floor() + "/" + reading.room();
            places += place ? 1 : 0;
            doors += door.equals(read) ? 1 : 0;
            exact += place && door.equals(read) ? 1 : 0;
            if (!place || !door.equals(read)) {
                wrong.add("%s [%s]: %s %s instead of %s %s"
                        .formatted(
                                row.get("text"),
                                row.getOrDefault("within", ""),
                                format(reading),
                                read,
                                row.getOrDefault("place", ""),
                                door));
            }
        }
        Map<String, Object> scores = new LinkedHashMap<>();
        scores.put("exact", (double) exact / rows.size());
        scores.put("place", (double) places / rows.size());
        scores.put("floorAndRoom", (double) doors / rows.size());
        scores.put("wrong", wrong);
        return scores;
    }

    private static String format(PlaceReading reading) {
        return reading.places().isEmpty()
                ? reading.named() ? "?" : ""
                : reading.places().stream().map(Place::fullName).collect(Collectors.joining("|"));
    }
}
