package org.bandeng.api.rest;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffMember;
import org.bandeng.data.ValidationException;
import org.bandeng.outage.Outage;
import org.bandeng.outage.OutageRepository;
import org.bandeng.outage.OutageService;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Announces an outage for a caller, by the rules of the page for notices. */
@Service
@RequiredArgsConstructor
public class NoticeSendService {

    private final OutageService service;
    private final OutageRepository outages;
    private final PlaceRepository places;

    /** Returns the id of the outage. */
    public Mono<Long> send(Caller caller, NoticeRequest request) {
        caller.require(StaffMember.Role.DISPATCHER);
        Scope scope = caller.visibility().scope();
        return places.directory()
                .map(directory -> request.toTerms(directory, scope))
                .filter(terms -> terms.isWithin(scope))
                .switchIfEmpty(Mono.error(
                        () -> ApiException.forbidden("An account with an area cannot notify the whole community.")))
                .flatMap(terms -> service.announce(terms, caller.account()))
                .onErrorMap(
                        ValidationException.class,
                        refusal -> refusal.field().equals("end")
                                ? ApiException.invalid(
                                        "endsAt", "must be after the start, in the future, and within half a year")
                                : ApiException.invalid("placeIds", "must be ids from /api/v1/places"))
                .map(Outage::id);
    }

    public Mono<NoticeResource> show(long id) {
        return outages.find(id).map(NoticeResource::of);
    }
}
