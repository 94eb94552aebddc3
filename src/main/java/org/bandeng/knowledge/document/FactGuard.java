package org.bandeng.knowledge.document;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks a language model's text against its sources. Each number must occur there with its unit, and so must each date, time,
 * weekday, telephone number and link, and the claim that something is free. It cannot tell whether a number belongs to the right
 * thing. Pure.
 */
final class FactGuard {

    private FactGuard() {}

    /** Returns what the text states and no source does, with its numbers in digits; empty if all is borne out. */
    static List<String> unsupported(String text, List<String> sources) {
        Set<String> offered = sources.stream()
                .flatMap(source -> new StatedFacts(source).offered().stream())
                .collect(Collectors.toSet());
        return new StatedFacts(text)
                .facts().stream()
                        .filter(fact -> Collections.disjoint(fact.keys(), offered))
                        .map(StatedFacts.Fact::written)
                        .distinct()
                        .toList();
    }
}
