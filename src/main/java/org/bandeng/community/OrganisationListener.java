package org.bandeng.community;

import reactor.core.publisher.Mono;

/** Lets the rows of one feature follow an organisation that gets another name or kind. It runs in the transaction of the change. */
public interface OrganisationListener {

    Mono<Void> organisationChanged(Organisation changed);
}
