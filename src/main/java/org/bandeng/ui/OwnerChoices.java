package org.bandeng.ui;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.account.StaffUser;
import org.bandeng.community.Owner;
import org.bandeng.community.Owners;
import org.bandeng.community.Scope;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/**
 * The estates and organisations for which an account may write facts, answers and documents.
 *
 * @param allowed everybody first, if the account may write for everybody
 */
public record OwnerChoices(Owners owners, List<Owner> allowed) {

    public static OwnerChoices of(Owners owners, StaffUser user, Scope scope) {
        Stream<Owner> own = user.isAdmin()
                ? owners.all().stream()
                : owners.within(scope).stream().filter(_ -> user.isDispatcher());
        return new OwnerChoices(
                owners,
                Stream.concat(Stream.of(Owner.EVERYBODY).filter(_ -> user.mayChangeShared(scope)), own)
                        .distinct()
                        .toList());
    }

    /** Returns whether a page shows the choice. An office with one estate has none. */
    public boolean isOffered() {
        return allowed.stream().anyMatch(owner -> !owner.isEverybody());
    }

    /** An account that may write for everybody may also rescue what belongs to an estate that is gone. */
    public boolean allows(Owner owner) {
        return allowed.contains(owner) || (allowsEverybody() && !owners.all().contains(owner));
    }

    public boolean allowsEverybody() {
        return allowed.contains(Owner.EVERYBODY);
    }

    public OwnerChoices withoutEverybody() {
        return new OwnerChoices(
                owners, allowed.stream().filter(owner -> !owner.isEverybody()).toList());
    }

    public List<Owner> organisations() {
        return allowed.stream().filter(owner -> owner.organisation() != null).toList();
    }

    public List<Owner> estates() {
        return allowed.stream().filter(owner -> owner.estate() != null).toList();
    }

    public String nameOf(Owner owner) {
        return owners.nameOf(owner);
    }

    /** Finds an allowed owner by its {@link Owner#code}. */
    public Optional<Owner> find(String code) {
        return allowed.stream().filter(owner -> owner.code().equals(code)).findFirst();
    }

    /** Returns the owner that a form has chosen. Fails with 403 if the account may not write for it. */
    public Owner require(String code) {
        return find(code).orElseThrow(() -> new ResponseStatusException(HttpStatus.FORBIDDEN));
    }
}
