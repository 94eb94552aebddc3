package org.bandeng.interpreter.llm;

import java.time.Duration;
import java.util.List;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.reading.Interpretation;
import reactor.core.publisher.Mono;

/** An interpreter that sends the message to a language model. */
public interface ModelInterpreter {

    /** Returns the possible readings, the best first; none if the model is not asked or has no opinion. */
    Mono<List<Interpretation>> interpret(Situation situation, Message message, Background background);

    /** Returns how long it may wait for the model. */
    Duration timeLimit();
}
