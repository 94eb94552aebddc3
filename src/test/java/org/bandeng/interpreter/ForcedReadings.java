package org.bandeng.interpreter;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.DoubleStream;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.interpreter.learned.Labeller;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.reading.CommandBuilder;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.publishing.DialogRelease;

/** Reads a message as each command that its situation offers, so that a test shows a rule to hold when the model is wrong. */
public record ForcedReadings(Situation situation, Message message) {

    public static final DialogRelease RELEASE = DialogRelease.read(Path.of("dialogs"));

    /** Reads on a Tuesday morning, with the sandbox's places. */
    public static final MessageReader READER = new MessageReader(
            RELEASE.understanding(), FileDirectory.demo(), null, LocalDateTime.of(2026, 11, 24, 10, 0));

    /** What the policy decided about one forced reading. */
    public record Outcome(String guess, double probability, Decision decision) {}

    /** Takes the fields of a labelled turn's situation, with single quotes: {@code 'withStaff':true,'tickets':[]}. */
    public static ForcedReadings of(String situation, String text) {
        String line = "{'situation':{" + situation + "},'message':'','commands':[{'do':'Unclear'}]}";
        return of(LabelledTurn.parse(line.replace('\'', '"')).situation(), text);
    }

    public static ForcedReadings of(TurnSituation written, String text) {
        MessageReader reader = written.reader(READER).forOneTurn();
        Situation known = reader.mask(written.toSituation(RELEASE.scripts(), RELEASE.notices(), reader));
        return new ForcedReadings(known, Message.read(reader, text, "", RELEASE.scripts(), known.dialog()));
    }

    /** Returns each offered command that can be built from the whole message, once as a sure and once as a doubtful guess. */
    public List<Interpretation> readings() {
        CommandBuilder builder = new CommandBuilder(situation, message);
        List<Interpretation> readings = Labeller.shipped().offered(situation, true).stream()
                .map(label -> List.of(label.withWords(message.text())))
                .flatMap(
                        labels -> DoubleStream.of(1, 0.5).boxed().flatMap(sure -> builder.build(labels, sure).stream()))
                .toList();
        if (readings.isEmpty()) {
            throw new IllegalStateException("No command can be built from " + message.text());
        }
        return readings;
    }

    /** Returns the policy's decision for each of the readings. */
    public List<Outcome> outcomes() {
        return readings().stream()
                .map(reading -> new Outcome(
                        (reading.labels().get(0).name() + " "
                                        + reading.labels().get(0).target())
                                .strip(),
                        reading.probability(),
                        new CommandPolicy(situation, message, List.of(reading)).decide()))
                .toList();
    }
}
