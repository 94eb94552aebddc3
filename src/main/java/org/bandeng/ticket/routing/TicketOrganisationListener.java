package org.bandeng.ticket.routing;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.Organisation;
import org.bandeng.community.OrganisationListener;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Gives tickets the new name of their organisation. Their history keeps the name of its time. */
@Component
@RequiredArgsConstructor
class TicketOrganisationListener implements OrganisationListener {
    private final Sql sql;

    @Override
    public Mono<Void> organisationChanged(Organisation changed) {
        return sql.execute(
                        "update ticket set office = $2 where organisation_id = $1 and office <> $2",
                        changed.id(),
                        changed.name())
                .then(changed.kind() == Organisation.Kind.COMPANY ? noteAsCompany(changed) : Mono.empty());
    }

    /** A company that the update has taken for another kind must see the tickets that it holds. */
    private Mono<Void> noteAsCompany(Organisation company) {
        return sql.execute(
                "update ticket set company_id = $1 where organisation_id = $1 and company_id is null and not about_company",
                company.id());
    }
}
