package org.bandeng.community;

import reactor.core.publisher.Flux;

/** Tells who reads a feature's confidential matters in person, whatever their area. */
@FunctionalInterface
public interface ConfidentialMatters {

    /** Returns the colleagues who read one that is kept from this colleague. */
    Flux<StaffId> knownToOthersThan(StaffId colleague);
}
