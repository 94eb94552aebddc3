package org.bandeng.studio;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.Understanding;

/** Measures how well messages are split into requests. Messages with one request and with several are scored separately. */
final class RequestScores {

    private RequestScores() {}

    /**
     * Scores the analyses against their labels.
     *
     * @param rows labelled messages; the column categories lists each request's category, separated by commas
     */
    static Map<String, Object> of(
            Understanding understanding, List<Map<String, String>> rows, List<Analysis> analyses) {
        Map<String, Object> report = new LinkedHashMap<>();
        List<String> wrong = new ArrayList<>();
        int several = 0;
        int severalRight = 0;
        int oneRight = 0;
        for (int i = 0; i < rows.size(); i++) {
            List<String> meant =
                    List.of(rows.get(i).getOrDefault("categories", "").split(","));
            List<String> found = analyses.get(i).requests().stream()
                    .map(words -> understanding.categories(words).stream()
                            .findFirst()
                            .map(Analysis.Guess::category)
                            .orElse("other"))
                    .toList();
            boolean right = meant.size() == 1 ? found.size() == 1 : found.equals(meant);
            several += meant.size() > 1 ? 1 : 0;
            severalRight += right && meant.size() > 1 ? 1 : 0;
            oneRight += right && meant.size() == 1 ? 1 : 0;
            if (!right) {
                wrong.add("%s: %s instead of %s".formatted(rows.get(i).get("text"), found, meant));
            }
        }
        report.put("several", several == 0 ? 0 : (double) severalRight / several);
        report.put("one", rows.size() == several ? 0 : (double) oneRight / (rows.size() - several));
        report.put("wrong", wrong);
        return report;
    }
}
