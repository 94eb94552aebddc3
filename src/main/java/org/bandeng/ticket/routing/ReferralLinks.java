package org.bandeng.ticket.routing;

import java.util.Optional;

/** Provides the signed links of outside parties. Implemented by the module that serves their page. */
public interface ReferralLinks {

    /** Returns empty if the application's public URL is unknown. */
    Optional<String> pageOf(Referral referral);
}
