package org.bandeng.account.web;

import reactor.core.publisher.Mono;

/** Tells whether the words of a form raise an alarm, so that the form does not wait behind other people's files. */
@FunctionalInterface
public interface UrgentWords {

    Mono<Boolean> areUrgent(String words);
}
