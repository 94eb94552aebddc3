package org.bandeng.interpreter.learned;

import java.util.List;
import org.bandeng.chinese.Clauses;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Scripts;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Situation;

/** Finds a wish not to be named, such as 别让他们知道是我说的. The model reads each clause as if it had followed a report. */
public record SecrecyWish(MessageReader reader, Scripts scripts, NotificationTexts texts) {
    private static final double LIKELY = 0.5;
    private static final double LEAST_PROBABILITY = 0.01;

    /** A letter may have more, but each costs a run of the model. The wish stands at its beginning or its end. */
    private static final int CLAUSES_AT_EACH_END = 3;

    public boolean isIn(String words) {
        List<String> clauses = Clauses.of(words);
        Situation imagined = TurnSituation.AFTER_REPORT.toSituation(scripts, texts, reader);
        for (int i = 0; i < clauses.size(); i++) {
            if ((i < CLAUSES_AT_EACH_END || i >= clauses.size() - CLAUSES_AT_EACH_END)
                    && isWish(clauses.get(i), imagined)) {
                return true;
            }
        }
        return false;
    }

    private boolean isWish(String clause, Situation imagined) {
        Message alone = Message.read(reader, clause, "", scripts, imagined.dialog());
        return Labeller.of(alone).labels(imagined, alone, LEAST_PROBABILITY).stream()
                        .filter(reading -> reading.labels().stream()
                                .anyMatch(label -> label.kind().equals("anonymous")))
                        .mapToDouble(Labeller.Reading::probability)
                        .sum()
                >= LIKELY;
    }
}
