package org.bandeng.inbox.account.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.FirstAccount;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Hashes and changes staff passwords. */
@Component
@RequiredArgsConstructor
public class PasswordService {

    private final StaffRepository accounts;
    private final PasswordEncoder encoder;
    private final FirstAccount firstAccount;

    public Mono<String> hash(String password) {
        return Mono.fromCallable(() -> String.valueOf(encoder.encode(password)))
                .subscribeOn(Schedulers.boundedElastic());
    }

    /** Changes a password. For the first account, it also deletes the initial password, so that startup no longer shows it. */
    public Mono<Void> change(StaffMember member, String password) {
        return hash(password)
                .flatMap(hash -> accounts.changePassword(member.id(), hash))
                .then(Mono.fromRunnable(() -> {
                    if (member.username().equals(FirstAccount.USERNAME)) {
                        firstAccount.deletePasswordFile();
                    }
                }));
    }
}
