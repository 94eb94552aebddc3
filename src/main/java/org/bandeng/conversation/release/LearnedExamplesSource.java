package org.bandeng.conversation.release;

import org.bandeng.nlu.LearnedExamples;
import reactor.core.publisher.Mono;

/** The port for what staff have taught the bot by their corrections. */
public interface LearnedExamplesSource {

    /** Returns all that was taught and not taken back. */
    Mono<LearnedExamples> taught();
}
