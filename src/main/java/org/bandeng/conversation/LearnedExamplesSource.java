package org.bandeng.conversation;

import reactor.core.publisher.Mono;
import org.bandeng.understanding.LearnedExamples;

/** The port for what staff have taught the bot by their corrections. */
public interface LearnedExamplesSource {

/** Returns all that was taught and not taken back. */
Mono<LearnedExamples> taught();
}
