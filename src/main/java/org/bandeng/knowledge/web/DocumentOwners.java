package org.bandeng.knowledge.web;

import java.util.List;
import java.util.Optional;
import org.bandeng.community.Owner;
import org.bandeng.community.Owners;
import org.bandeng.knowledge.NamedOwners;
import org.bandeng.knowledge.document.Document;
import org.bandeng.ui.OwnerChoices;

/** Decides whom a document belongs to, from its title and from what the account may write for. */
record DocumentOwners(OwnerChoices choices, NamedOwners names) {

    /** Returns the owner of a new document for which none was chosen; empty if somebody must choose. */
    Optional<Owner> forTitle(String title) {
        List<Owner> named = names.in(title);
        if (named.isEmpty()) {
            return choices.allowed().stream().findFirst();
        }
        return Optional.of(named.getFirst()).filter(owner -> named.size() == 1 && choices.allows(owner));
    }

    /** Returns the owners that the title of a document names, if nobody has chosen one for it yet. */
    public List<Owner> proposedFor(Document document) {
        return document.ownerChecked() ? List.of() : names.in(document.title());
    }

    /** Returns whose documents a trial searches: those of the owner, and the ones that all its residents get too. */
    List<Owner> around(Owner owner) {
        Owners owners = choices.owners();
        List<List<Owner>> served =
                owners.estatesOf(owner).stream().map(owners::at).toList();
        return owner.isEverybody() || served.isEmpty()
                ? List.of(owner)
                : served.getFirst().stream()
                        .dropWhile(nearer -> !nearer.equals(owner))
                        .filter(further -> served.stream().allMatch(each -> each.contains(further)))
                        .toList();
    }
}
