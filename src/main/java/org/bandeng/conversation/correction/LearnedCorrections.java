package org.bandeng.conversation.correction;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.DueJob;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.interpreter.reading.CorrectedTurns;
import org.bandeng.interpreter.reading.Interpretation;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Holds the corrected turns in memory. Each instance polls for changes, so they apply everywhere within seconds. */
@Component
@RequiredArgsConstructor
public class LearnedCorrections implements SmartInitializingSingleton {

    private final CorrectionRepository corrections;

    private volatile Snapshot current = new Snapshot(List.of(), CorrectedTurns.NONE);

    private record Snapshot(List<Long> ids, CorrectedTurns turns) {}

    /** Blocks the startup thread, so that the first message is read as corrected too. */
    @Override
    public void afterSingletonsInstantiated() {
        refresh().block();
    }

    /** Loads the corrections again if they have changed. */
    @DueJob
    public Mono<Void> refresh() {
        return corrections
                .learnedIds()
                .collectList()
                .filter(ids -> !ids.equals(current.ids))
                .flatMap(changed -> corrections.learned().collectList())
                .publishOn(Schedulers.boundedElastic())
                .doOnNext(rows -> current = new Snapshot(
                        rows.stream().map(CorrectionRepository.Learned::id).toList(),
                        new CorrectedTurns(rows.stream()
                                .map(row -> LabelledTurn.parse(row.turn()))
                                .toList())))
                .then();
    }

    /** Puts the corrected reading first, if staff have corrected such a message. */
    public List<Interpretation> reweigh(Situation situation, Message message, List<Interpretation> readings) {
        return current.turns.reweigh(situation, message, readings);
    }
}
