package org.bandeng.community.household;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.TraditionalCharacters;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scope;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;

/** Finds verified residents by their name in the register, for staff. Names are encrypted, so only a whole one is found. */
@Service
@RequiredArgsConstructor
public class RegisteredNames {

    private final HouseholdService households;

    /** Returns those who live in the scope. */
    public Flux<ResidentId> find(String name, Scope scope) {
        Set<SearchKey> keys = Stream.of(name, TraditionalCharacters.simplify(name))
                .map(SearchKey::name)
                .collect(Collectors.toSet());
        return households
                .with(keys, scope)
                .flatMapIterable(Household::links)
                .filter(link -> keys.contains(SearchKey.name(link.registeredName())))
                .map(link -> link.claim().id());
    }
}
