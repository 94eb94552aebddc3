package org.bandeng.conversation.correction;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.bandeng.conversation.Plan;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.reading.Interpretation;
import org.springframework.context.annotation.Primary;

/** Replaces the model's guess in a running program, at the point where staff's corrections do. */
@Primary
public class ForcedModel extends LearnedCorrections {

    private volatile Function<ForcedReadings, Interpretation> forced;
    private volatile int offered;

    ForcedModel(CorrectionRepository corrections) {
        super(corrections);
    }

    /** Lets a new sender write once for each reading that leads to other decisions, and returns how many there were. */
    public <T> int inEachReading(Supplier<T> senders, Consumer<T> writes) {
        offered = 1;
        for (int next = 0; next < offered; next++) {
            T sender = senders.get();
            int index = next;
            forced = all -> distinct(all).get(index);
            try {
                writes.accept(sender);
            } finally {
                forced = null;
            }
        }
        return offered;
    }

    private List<Interpretation> distinct(ForcedReadings all) {
        Set<List<Decision>> seen = new HashSet<>();
        List<Interpretation> readings = all.readings().stream()
                .filter(each -> seen.add(
                        Plan.of(all.situation(), all.message(), List.of(each)).decisions()))
                .toList();
        offered = readings.size();
        return readings;
    }

    @Override
    public List<Interpretation> reweigh(Situation situation, Message message, List<Interpretation> readings) {
        Function<ForcedReadings, Interpretation> model = forced;
        return model == null
                ? super.reweigh(situation, message, readings)
                : List.of(model.apply(new ForcedReadings(situation, message)));
    }
}
