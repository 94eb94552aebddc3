package org.bandeng.studio.evaluation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import org.bandeng.publishing.DialogRelease;

/** Measures how well messages are split into requests. Messages with one request and with several are scored separately. */
final class RequestScores {

    private RequestScores() {}

    /**
     * Scores the analyses against their labels.
     *
     * @param rows labelled messages; the column categories lists each request's category, separated by commas
     */
    static Map<String, Object> of(DialogRelease release, PlaceDirectory directory, List<Map<String, String>> rows) {
        Map<String, Object> report = new LinkedHashMap<>();
        List<String> wrong = new ArrayList<>();
        int several = 0;
        int severalRight = 0;
        int oneRight = 0;
        for (int i = 0; i < rows.size(); i++) {
            List<String> meant =
                    List.of(rows.get(i).getOrDefault("categories", "").split(","));
            List<String> found = requests(rows.get(i), release, directory);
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

    /** Returns the script of each request in a first message. */
    private static List<String> requests(Map<String, String> row, DialogRelease release, PlaceDirectory directory) {
        MessageReader reader = new MessageReader(release.understanding(), directory, null, DetailScores.now(row));
        Situation situation = TurnSituation.NONE.toSituation(release.scripts(), release.notices(), reader);
        Message message = Message.read(reader, row.getOrDefault("text", ""), "", release.scripts(), situation.dialog());
        List<String> scripts = LearnedInterpreter.shipped().read(situation, message).stream()
                .limit(1)
                .flatMap(best -> best.commands().stream())
                .flatMap(command -> command instanceof DialogCommand.Start start
                        ? Stream.concat(Stream.of(start.request()), start.request().analysis().further().stream())
                        : command instanceof GeneralCommand.Ask ask ? Stream.of(ask.question()) : Stream.empty())
                .map(request -> request.analysis().script())
                .toList();
        return scripts.isEmpty() ? List.of("other") : scripts;
    }
}
