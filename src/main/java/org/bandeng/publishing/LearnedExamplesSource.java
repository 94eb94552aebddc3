package org.bandeng.publishing;

import org.bandeng.nlu.LearnedExamples;
import reactor.core.publisher.Mono;

/** The port that supplies training examples from staff corrections. */
public interface LearnedExamplesSource {

    /** Returns all corrections that have not been withdrawn. */
    Mono<LearnedExamples> learnedExamples();
}
