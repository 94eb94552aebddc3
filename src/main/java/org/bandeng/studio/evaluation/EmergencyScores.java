package org.bandeng.studio.evaluation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bandeng.nlu.Analysis;

/** Measures the recall and precision of emergency detection. */
final class EmergencyScores {

    private EmergencyScores() {}

    /**
     * Scores the analyses against their labels.
     *
     * @param rows labelled messages; the column urgency names the emergency, or is "-" or empty if there is none
     */
    static Map<String, Object> of(List<Map<String, String>> rows, List<Analysis> analyses) {
        int dangers = 0;
        int alarms = 0;
        int right = 0;
        List<String> wrong = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            boolean danger = !List.of("-", "").contains(rows.get(i).getOrDefault("urgency", ""));
            boolean alarm = !analyses.get(i).alarm().isEmpty();
            dangers += danger ? 1 : 0;
            alarms += alarm ? 1 : 0;
            right += danger && alarm ? 1 : 0;
            if (danger != alarm) {
                wrong.add((danger ? "missed: " : "false alarm: ") + rows.get(i).get("text"));
            }
        }
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("emergencies", dangers);
        report.put("recall", dangers == 0 ? 0.0 : (double) right / dangers);
        report.put("precision", alarms == 0 ? 0.0 : (double) right / alarms);
        report.put("wrong", wrong);
        return report;
    }
}
