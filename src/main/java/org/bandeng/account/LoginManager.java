package org.bandeng.account;

import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import org.bandeng.account.web.ProxyHeaders;
import org.bandeng.community.StaffRepository;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.LockedException;
import org.springframework.security.authentication.ReactiveAuthenticationManager;
import org.springframework.security.authentication.UserDetailsRepositoryReactiveAuthenticationManager;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.core.CredentialsContainer;
import org.springframework.security.core.userdetails.ReactiveUserDetailsService;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.reactive.ServerWebExchangeContextFilter;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Authenticates staff by password and, if enabled, TOTP code. Throttles password guessing. A failing store is no failed login: its error reaches the error page. */
@Component
public class LoginManager implements ReactiveAuthenticationManager {

    private final UserDetailsRepositoryReactiveAuthenticationManager passwords;
    private final PasswordEncoder encoder;
    private final String dummyHash;
    private final StaffRepository accounts;
    private final TotpService secondFactor;
    private final LoginThrottle throttle;
    private final KnownBrowsers browsers;
    private final AuditLog audit;
    private final MeterRegistry meters;

    LoginManager(
            ReactiveUserDetailsService users,
            PasswordEncoder encoder,
            StaffRepository accounts,
            TotpService secondFactor,
            LoginThrottle throttle,
            KnownBrowsers browsers,
            AuditLog audit,
            MeterRegistry meters) {
        this.passwords = new UserDetailsRepositoryReactiveAuthenticationManager(users);
        this.passwords.setPasswordEncoder(encoder);
        this.encoder = encoder;
        this.dummyHash = String.valueOf(encoder.encode("nobody"));
        this.accounts = accounts;
        this.secondFactor = secondFactor;
        this.throttle = throttle;
        this.browsers = browsers;
        this.audit = audit;
        this.meters = meters;
    }

    @Override
    public Mono<Authentication> authenticate(Authentication wanted) {
        return Mono.deferContextual(context -> ServerWebExchangeContextFilter.getExchange(context)
                .map(exchange -> authenticate(wanted, exchange))
                .orElseGet(() -> Mono.error(new IllegalStateException("A login comes with a request"))));
    }

    private Mono<Authentication> authenticate(Authentication wanted, ServerWebExchange exchange) {
        return browsers.find(exchange, wanted.getName())
                .map(browser -> new LoginThrottle.Attempt(wanted.getName(), addressOf(exchange), browser))
                .flatMap(attempt -> authenticate(wanted, exchange, attempt))
                .doOnError(
                        AuthenticationException.class,
                        refused -> meters.counter(
                                        "bandeng.logins.rejected",
                                        "reason",
                                        refused instanceof LockedException ? "too-many" : "wrong")
                                .increment());
    }

    private Mono<Authentication> authenticate(
            Authentication wanted, ServerWebExchange exchange, LoginThrottle.Attempt attempt) {
        // The lookup comes first, so that attempts while PostgreSQL is away do not lead to a lockout.
        return accounts.findByUsername(wanted.getName())
                .hasElement()
                .flatMap(there -> throttle.tryAcquire(attempt)
                        .flatMap(may -> may
                                ? checkPassword(wanted, there)
                                : Mono.error(new LockedException("Too many wrong passwords"))))
                .filterWhen(known -> checkSecondFactor(known, exchange))
                .switchIfEmpty(Mono.error(() -> new BadCredentialsException("The code of the phone is wrong")))
                .flatMap(known -> throttle.recordSuccess(attempt)
                        .then(browsers.remember(exchange, wanted.getName()))
                        .then(audit.record(AuditLog.Action.LOGIN, user(known), wanted.getName(), attempt.address()))
                        .thenReturn(known))
                .onErrorResume(
                        BadCredentialsException.class,
                        wrong -> auditFailure(wanted.getName(), attempt.address())
                                .then(Mono.<Authentication>error(wrong)));
    }

    /** Checks the password. An unknown username takes as long as a known one, so timing does not reveal which accounts exist. */
    private Mono<Authentication> checkPassword(Authentication wanted, boolean there) {
        return there
                ? passwords.authenticate(wanted).doOnNext(LoginManager::eraseHash)
                : Mono.fromCallable(() -> encoder.matches(String.valueOf(wanted.getCredentials()), dummyHash))
                        .subscribeOn(Schedulers.boundedElastic())
                        .then(Mono.error(new BadCredentialsException("There is nobody of that name")));
    }

    /** Keeps the password hash out of the session. */
    private static void eraseHash(Authentication known) {
        if (known instanceof CredentialsContainer container) {
            container.eraseCredentials();
        }
    }

    /** Audits a failed login. An unknown username is omitted, because it may be a password. */
    private Mono<Void> auditFailure(String name, String address) {
        return accounts.findByUsername(name)
                .map(account -> name)
                .defaultIfEmpty("")
                .flatMap(known -> audit.record(AuditLog.Action.LOGIN_FAILED, null, known, address));
    }

    private Mono<Boolean> checkSecondFactor(Authentication known, ServerWebExchange exchange) {
        return exchange.getFormData()
                .map(form -> Optional.ofNullable(form.getFirst("code")).orElse(""))
                .flatMap(code -> secondFactor.verifyAndConsume(user(known).id(), code));
    }

    private static StaffUser user(Authentication known) {
        return (StaffUser) Objects.requireNonNull(known.getPrincipal());
    }

    /** Returns the client's IP address. Behind a proxy, this is the unresolved address that {@link ProxyHeaders} extracted. */
    public static String addressOf(ServerWebExchange exchange) {
        InetSocketAddress address = exchange.getRequest().getRemoteAddress();
        // A forwarded IPv6 address has brackets.
        return address == null ? "" : address.getHostString().replaceAll("[\\[\\]]", "");
    }
}
