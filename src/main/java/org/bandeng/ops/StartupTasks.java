package org.bandeng.ops;

import java.time.Duration;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.FirstAccount;
import org.bandeng.community.CommunityProperties;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.StaffContacts;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.household.OccupantRepository;
import org.bandeng.community.settings.OfficeFacts;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.crypto.SignedTokens;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.ops.embedded.EmbeddedStoreInfo;
import org.bandeng.visit.VisitRepository;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Prepares the directory, the first account and the keys before the first request arrives. */
@Component
@RequiredArgsConstructor
class StartupTasks implements SmartInitializingSingleton {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final DirectoryImportService directory;
    private final CommunityProperties community;
    private final StoredSettings settings;
    private final StaffRepository accounts;
    private final StaffContacts staffContacts;
    private final FirstAccount firstAccount;
    private final SignedTokens signedTokens;
    private final PhoneContacts phoneContacts;
    private final OccupantRepository occupants;
    private final VisitRepository visits;
    private final EmbeddedStoreInfo embedded;

    /** Blocks the startup thread, because the server must not listen before these tasks finish. */
    @Override
    public void afterSingletonsInstantiated() {
        // Never import demo places into an external database.
        boolean demo = settings.isSandbox()
                && settings.get(OfficeSettings.DEMO_SETTLED).isEmpty()
                && community.importFiles().isEmpty()
                && embedded.portByName().containsKey("PostgreSQL");
        staffContacts
                .initialize()
                .then(demo ? directory.importDemo() : directory.importConfigured())
                .then(accounts.initialize())
                .then(demo ? showExampleFactsIfNew() : Mono.empty())
                .then(firstAccount.createIfMissing())
                .then(signedTokens.loadKey())
                .then(phoneContacts.initialize())
                .then(occupants.initialize())
                .then(visits.ready())
                .block(TIMEOUT);
    }

    /** An office that has used an earlier release must not find made-up facts among its own. */
    private Mono<Void> showExampleFactsIfNew() {
        return accounts.findByUsername(FirstAccount.USERNAME)
                .hasElement()
                .flatMap(used -> used ? Mono.empty() : settings.save(Map.of(OfficeFacts.WITH_EXAMPLES, "true")));
    }
}
