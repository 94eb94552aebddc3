package org.bandeng.community;

import lombok.RequiredArgsConstructor;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Provides the {@link PlaceNames} of the present places and organisations. */
@Service
@RequiredArgsConstructor
public class PlaceNaming {

    private final PlaceRepository places;
    private final OrganisationRepository organisations;

    public Mono<PlaceNames> current() {
        return places.directory().zipWhen(_ -> organisations.current(), PlaceNames::new);
    }
}
