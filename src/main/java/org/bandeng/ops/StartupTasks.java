package org.bandeng.ops;

import java.time.Duration;
import org.bandeng.community.CommunityProperties;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.importer.DirectoryImport;
import org.bandeng.embedded.Embedded;
import org.bandeng.portal.SignedTokens;
import org.bandeng.visit.VisitRepository;
import org.bandeng.web.FirstAccount;
import org.bandeng.wechat.WeChatProperties;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.stereotype.Component;

/** What must be there before the first call comes in: the directory, the first account, the key of the links. */
@Component
class StartupTasks implements SmartInitializingSingleton {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final DirectoryImport directory;
    private final CommunityProperties community;
    private final WeChatProperties weChat;
    private final StaffRepository accounts;
    private final FirstAccount firstAccount;
    private final SignedTokens signedTokens;
    private final PhoneContacts phoneContacts;
    private final VisitRepository visits;
    private final Embedded embedded;

    StartupTasks(
            DirectoryImport directory,
            CommunityProperties community,
            WeChatProperties weChat,
            StaffRepository accounts,
            FirstAccount firstAccount,
            SignedTokens signedTokens,
            PhoneContacts phoneContacts,
            VisitRepository visits,
            Embedded embedded) {
        this.directory = directory;
        this.community = community;
        this.weChat = weChat;
        this.accounts = accounts;
        this.firstAccount = firstAccount;
        this.signedTokens = signedTokens;
        this.phoneContacts = phoneContacts;
        this.visits = visits;
        this.embedded = embedded;
    }

    /** Runs on the starting thread, which has nothing else to do: the server must not listen before it is done. */
    @Override
    public void afterSingletonsInstantiated() {
        // Made-up places have no business in a database that somebody keeps.
        boolean demo = weChat.appId().isBlank()
                && community.importFiles().isEmpty()
                && embedded.portByName().containsKey("PostgreSQL");
        (demo ? directory.importDemo() : directory.importConfigured())
                .then(accounts.ready())
                .then(firstAccount.ensure())
                .then(signedTokens.ready())
                .then(phoneContacts.ready())
                .then(visits.ready())
                .block(PATIENCE);
    }
}
