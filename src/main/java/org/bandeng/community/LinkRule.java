package org.bandeng.community;

import java.util.Map;
import java.util.Set;
import org.bandeng.community.StaffMember.Role;

/**
 * Decides for whom a colleague may issue link codes. Whoever holds a code can become its owner, so nobody issues one for somebody
 * who sees more than they do. Pure.
 *
 * @param scopes those of the accounts; one that is missing is not restricted
 * @param unfollowed the staff whose WeChat no longer follows the account
 * @param confidants the staff who read a confidential matter that the issuer does not
 */
public record LinkRule(
        StaffMember issuer,
        WorkAreas areas,
        Map<StaffId, Scope> scopes,
        Set<StaffId> unfollowed,
        Set<StaffId> confidants) {

    /**
     * Only an administrator can move a working link, also one in 企业微信. A firm's dispatcher invites nobody, because the community may
     * give that firm's people jobs which the firm must not read.
     */
    public boolean mayInvite(StaffMember colleague) {
        return issuer.role() == Role.ADMIN
                || (issuer.role() == Role.DISPATCHER
                        && colleague.role() != Role.ADMIN
                        && isUnlinked(colleague)
                        && colleague.weCom() == null
                        && area().firm() == null
                        && !confidants.contains(colleague.id())
                        && staysInArea(colleague));
    }

    /** Returns whether the issuer's list of staff has a colleague. It also has those who work only partly in the area. */
    public boolean lists(StaffMember colleague) {
        return hasSameFirm(colleague)
                && (staysInArea(colleague)
                        || areas.placesOf(colleague.id()).stream().anyMatch(place -> area().contains(place.id())));
    }

    /** Returns whether no message can reach a colleague's own WeChat. */
    public boolean isUnlinked(StaffMember colleague) {
        return colleague.weChat() == null || unfollowed.contains(colleague.id());
    }

    private boolean hasSameFirm(StaffMember colleague) {
        Scope.Firm firm = area().firm();
        return firm == null || firm.people().contains(colleague.id());
    }

    private boolean staysInArea(StaffMember colleague) {
        Scope area = area();
        if (area.isEverywhere()) {
            return true;
        }
        var places = areas.placesOf(colleague.id());
        return !areas.worksEverywhere(colleague.id())
                && places.stream().allMatch(place -> area.contains(place.id()))
                && (colleague.role() == Role.STEWARD ? !places.isEmpty() : area.containsAll(scopeOf(colleague)));
    }

    private Scope area() {
        return issuer.role() == Role.ADMIN ? Scope.EVERYWHERE : scopeOf(issuer);
    }

    private Scope scopeOf(StaffMember account) {
        return scopes.getOrDefault(account.id(), Scope.EVERYWHERE);
    }
}
