package org.bandeng.account;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.crypto.RandomCodes;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Creates the {@code admin} account at the first start. A random or weak password is stored in an owner-only file. The startup
 * banner and the setup page use that file to prompt for a new password.
 */
@Component
public class FirstAccount {

    /** The name to log in with. */
    public static final String USERNAME = "admin";

    /** Omits letters and digits that look alike. */
    private static final String LETTERS = "abcdefghjkmnpqrstuvwxyz23456789";

    private static final int LENGTH = 12;

    private final StaffRepository accounts;
    private final PasswordEncoder encoder;
    private final AdminProperties properties;
    private final StoredSettings settings;
    private final Path file;

    FirstAccount(
            StaffRepository accounts,
            PasswordEncoder encoder,
            AdminProperties properties,
            StoredSettings settings,
            @Value("${bandeng.data-dir}") Path dataDir) {
        this.accounts = accounts;
        this.encoder = encoder;
        this.properties = properties;
        this.settings = settings;
        this.file = dataDir.toAbsolutePath().normalize().resolve("first-password");
    }

    /** Creates the account if it does not exist. */
    public Mono<Void> createIfMissing() {
        return accounts.findByUsername(USERNAME)
                .publishOn(Schedulers.boundedElastic())
                .doOnNext(account -> dropOutdatedPasswordFile(account.passwordHash()))
                .map(account -> true)
                .switchIfEmpty(Mono.defer(this::create))
                .then();
    }

    /** A restore replaces the account of a machine that was started before. The banner must not print its former password. */
    private void dropOutdatedPasswordFile(String hash) {
        if (password().filter(first -> !encoder.matches(first, hash)).isPresent()) {
            deletePasswordFile();
        }
    }

    private Mono<Boolean> create() {
        boolean chosen = !properties.initialPassword().isBlank();
        if (chosen && !PasswordPolicy.isValidInitialPassword(properties.initialPassword())) {
            return Mono.error(new CannotStartException(
                    new BilingualText(
                            "bandeng.admin.initial-password is too short, or one of the most common passwords.",
                            "管理员初始密码 bandeng.admin.initial-password 太短或太常见。"),
                    new BilingualText("Choose another one with 12 to 72 characters.", "请换一个 12 到 72 个字符的密码。")));
        }
        String password = chosen ? properties.initialPassword() : random();
        return Mono.fromCallable(() -> encoder.encode(password))
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(hash -> accounts.add(USERNAME, "管理员", StaffMember.Role.ADMIN, hash))
                .doOnNext(account -> {
                    if (!PasswordPolicy.isStrong(properties.initialPassword())) {
                        writePasswordFile(password);
                    }
                })
                .delayUntil(account -> settings.save(Map.of(FirstLogin.SETTING, FirstLogin.FIRST_LOGIN)))
                .map(account -> true)
                // Another instance created the account first, so its password applies.
                .onErrorReturn(DuplicateKeyException.class, false);
    }

    /** Returns the random or weak initial password; empty once it has been changed. */
    public Optional<String> password() {
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Deletes the initial password's file after a password change. */
    public void deletePasswordFile() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException("The first password cannot be removed", e);
        }
    }

    private void writePasswordFile(String password) {
        try {
            Files.createDirectories(file.getParent());
            Files.deleteIfExists(file);
            if (Files.getFileStore(file.getParent()).supportsFileAttributeView("posix")) {
                Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            }
            Files.writeString(file, password);
        } catch (IOException e) {
            throw new UncheckedIOException("The first password cannot be kept in " + file, e);
        }
    }

    private static String random() {
        return RandomCodes.of(LETTERS, LENGTH);
    }
}
