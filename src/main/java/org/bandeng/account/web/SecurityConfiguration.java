package org.bandeng.account.web;

import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import org.bandeng.account.AuditLog;
import org.bandeng.account.FirstLogin;
import org.bandeng.account.LoginManager;
import org.bandeng.account.StaffUser;
import org.bandeng.community.StaffRepository;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.security.authentication.LockedException;
import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.config.web.server.SecurityWebFiltersOrder;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.userdetails.ReactiveUserDetailsService;
import org.springframework.security.crypto.factory.PasswordEncoderFactories;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.security.web.server.ServerAuthenticationEntryPoint;
import org.springframework.security.web.server.authentication.RedirectServerAuthenticationEntryPoint;
import org.springframework.security.web.server.authentication.RedirectServerAuthenticationFailureHandler;
import org.springframework.security.web.server.authentication.RedirectServerAuthenticationSuccessHandler;
import org.springframework.security.web.server.authentication.ServerAuthenticationFailureHandler;
import org.springframework.security.web.server.authentication.ServerAuthenticationSuccessHandler;
import org.springframework.security.web.server.authentication.logout.HeaderWriterServerLogoutHandler;
import org.springframework.security.web.server.authentication.logout.RedirectServerLogoutSuccessHandler;
import org.springframework.security.web.server.authentication.logout.ServerLogoutHandler;
import org.springframework.security.web.server.authentication.logout.ServerLogoutSuccessHandler;
import org.springframework.security.web.server.authorization.ServerAccessDeniedHandler;
import org.springframework.security.web.server.context.NoOpServerSecurityContextRepository;
import org.springframework.security.web.server.csrf.CsrfWebFilter;
import org.springframework.security.web.server.csrf.ServerCsrfTokenRequestHandler;
import org.springframework.security.web.server.csrf.XorServerCsrfTokenRequestAttributeHandler;
import org.springframework.security.web.server.header.ClearSiteDataServerHttpHeadersWriter;
import org.springframework.security.web.server.header.ClearSiteDataServerHttpHeadersWriter.Directive;
import org.springframework.security.web.server.header.ReferrerPolicyServerHttpHeadersWriter.ReferrerPolicy;
import org.springframework.security.web.server.header.XFrameOptionsServerHttpHeadersWriter.Mode;
import org.springframework.security.web.server.savedrequest.ServerRequestCache;
import org.springframework.security.web.server.savedrequest.WebSessionServerRequestCache;
import org.springframework.security.web.server.util.matcher.AndServerWebExchangeMatcher;
import org.springframework.security.web.server.util.matcher.NegatedServerWebExchangeMatcher;
import org.springframework.security.web.server.util.matcher.ServerWebExchangeMatcher;
import org.springframework.security.web.server.util.matcher.ServerWebExchangeMatchers;
import org.springframework.web.filter.reactive.ServerWebExchangeContextFilter;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.server.WebSession;
import reactor.core.publisher.Mono;

/** Configures authentication, authorization and security headers. */
@Configuration(proxyBeanMethods = false)
class SecurityConfiguration {

    /** Forbids frames and third-party scripts and styles. Tabler's stylesheet needs the data: images. */
    private static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; "
            + "img-src 'self' data:; media-src 'self' blob:; font-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; "
            + "frame-ancestors 'none'";

    /**
     * Paths exempt from CSRF protection, because a cookie alone authorizes no change there. The sandbox's platform
     * authenticates by token. Resident pages use a secret form URL or a signed token in the form.
     */
    private static final String[] CSRF_EXEMPT_PATHS = {"/sandbox/**", "/r/**", "/open311/**"};

    private static final ServerWebExchangeMatcher NEEDS_CSRF_TOKEN = new AndServerWebExchangeMatcher(
            CsrfWebFilter.DEFAULT_CSRF_MATCHER,
            new NegatedServerWebExchangeMatcher(ServerWebExchangeMatchers.pathMatchers(CSRF_EXEMPT_PATHS)));

    private static final String GUIDE = "/inbox/setup";

    private static final String[] PUBLIC_PATHS = {
        "/",
        "/sandbox/**",
        "/simulator/**",
        "/r/**",
        "/open311/**",
        "/login",
        "/language",
        "/favicon.ico",
        "/MP_verify_*.txt",
        "/WW_verify_*.txt",
        "/actuator/health/**"
    };

    /** Pages that need the dispatcher role, such as phone reports and bot training. */
    private static final String[] DISPATCHERS = {
        "/inbox/report",
        "/inbox/report-caller",
        "/inbox/report-duplicates",
        "/inbox/tickets/*/others",
        "/inbox/tickets/*/merge-preview",
        "/inbox/corrections/**",
        "/inbox/residents/*/messages/*/correction/**",
        "/inbox/answers/**",
        "/inbox/faq/**",
        "/inbox/facts",
        "/inbox/documents/**",
        "/inbox/bulk/**",
        "/inbox/announcements/**",
        "/inbox/visits/**"
    };

    private static final String[] DISPATCHERS_FORMS = {
        "/inbox/tickets/*/merge",
        "/inbox/tickets/*/unmerge",
        "/inbox/tickets/*/split",
        "/inbox/tickets/*/link",
        "/inbox/tickets/*/category",
        "/inbox/tickets/*/bill",
        "/inbox/tickets/*/place",
        "/inbox/tickets/*/summary",
        "/inbox/tickets/*/gist",
        "/inbox/tickets/*/discard",
        "/inbox/tickets/*/parking",
        "/inbox/tickets/*/priority",
        "/inbox/tickets/*/faq",
        "/inbox/tickets/*/trade/**",
        "/inbox/residents/*/messages/*/faq",
        "/inbox/buildings/**",
        "/inbox/flats/*/{action:save-occupant|delete-occupant|delete-flat}",
        "/inbox/topics/**",
        "/inbox/activities/**",
        "/inbox/outages/**",
        "/inbox/volunteers/**",
        // The first release's forms for the same.
        "/inbox/{page:agreements|canvasses|care|occasions|rosters|talents|works}/**"
    };

    /** Personal settings, which every logged-in user may change. */
    private static final String[] SELF_SERVICE_PATHS = {"/inbox/account/**", "/inbox/views/**", "/inbox/leave/**"};

    /** Pages with any resident's messages, media and group activities. They contain names throughout. */
    private static final String[] CONVERSATIONS = {
        "/inbox/residents/**",
        "/inbox/buildings/**",
        "/inbox/flats/**",
        "/inbox/media/**",
        "/inbox/topics/**",
        "/inbox/activities/**",
        "/inbox/outages/**",
        "/inbox/volunteers/**"
    };

    /**
     * Serves static assets without a session lookup, so that a slow lookup cannot leave a page unstyled. The API has no session
     * either: its own filter demands a token.
     */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    SecurityWebFilterChain withoutLogin(ServerHttpSecurity http) {
        return headers(http.securityMatcher(
                                ServerWebExchangeMatchers.pathMatchers("/assets/**", "/webjars/**", "/api/**"))
                        .authorizeExchange(exchange -> exchange.anyExchange().permitAll())
                        .securityContextRepository(NoOpServerSecurityContextRepository.getInstance())
                        .requestCache(ServerHttpSecurity.RequestCacheSpec::disable)
                        .logout(ServerHttpSecurity.LogoutSpec::disable)
                        .csrf(ServerHttpSecurity.CsrfSpec::disable))
                .build();
    }

    private static ServerHttpSecurity headers(ServerHttpSecurity http) {
        return http.headers(
                headers -> headers.contentSecurityPolicy(policy -> policy.policyDirectives(CONTENT_SECURITY_POLICY))
                        .frameOptions(frame -> frame.mode(Mode.DENY))
                        .referrerPolicy(referrer -> referrer.policy(ReferrerPolicy.SAME_ORIGIN)));
    }

    @Bean
    SecurityWebFilterChain securityWebFilterChain(
            ServerHttpSecurity http,
            LoginManager manager,
            AuditLog audit,
            MetricsAccess metrics,
            FirstLogin firstLogin,
            @Value("${spring.session.timeout}") Duration idle) {
        InboxRequestCache wanted = new InboxRequestCache();
        return headers(http)
                .authorizeExchange(exchange -> exchange.pathMatchers(PUBLIC_PATHS)
                        .permitAll()
                        .pathMatchers("/actuator/prometheus")
                        .access((nobody, context) -> Mono.just(new AuthorizationDecision(
                                metrics.isAllowed(context.getExchange().getRequest()))))
                        .pathMatchers(HttpMethod.GET, "/inbox/staff")
                        .hasRole("DISPATCHER")
                        .pathMatchers(HttpMethod.POST, "/inbox/staff/invitations", "/inbox/staff/*/invitation")
                        .hasRole("DISPATCHER")
                        .pathMatchers(
                                "/inbox/staff/**",
                                "/inbox/directory/**",
                                "/inbox/organisations/**",
                                "/inbox/households/**",
                                "/inbox/wechat/**",
                                "/inbox/services/**",
                                "/inbox/api/**",
                                "/inbox/qr/**",
                                "/inbox/dialogs/**",
                                "/inbox/residents/*/erase",
                                "/inbox/audit",
                                "/inbox/rules",
                                "/inbox/hours",
                                "/inbox/routing",
                                "/inbox/today",
                                "/inbox/setup/**")
                        .hasRole("ADMIN")
                        .pathMatchers(DISPATCHERS)
                        .hasRole("DISPATCHER")
                        .pathMatchers(HttpMethod.POST, DISPATCHERS_FORMS)
                        .hasRole("DISPATCHER")
                        .pathMatchers(SELF_SERVICE_PATHS)
                        .hasRole("VIEWER")
                        .pathMatchers(HttpMethod.POST, "/inbox/**")
                        .hasRole("HANDLER")
                        .pathMatchers(CONVERSATIONS)
                        .hasRole("HANDLER")
                        .pathMatchers("/inbox/**")
                        .hasRole("VIEWER")
                        .anyExchange()
                        .authenticated())
                .formLogin(login -> login.loginPage("/login")
                        .authenticationManager(manager)
                        .authenticationSuccessHandler(loginSuccessHandler(idle, firstLogin))
                        .authenticationFailureHandler(loginFailureHandler()))
                .exceptionHandling(handling -> handling.authenticationEntryPoint(loginEntryPoint(wanted))
                        .accessDeniedHandler((exchange, denied) -> audit.recordAccessDenied(exchange)
                                .then(Mono.error(() -> new ResponseStatusException(HttpStatus.FORBIDDEN)))))
                .requestCache(cache -> cache.requestCache(wanted))
                .logout(logout -> logout.requiresLogout(
                                ServerWebExchangeMatchers.pathMatchers(HttpMethod.POST, "/logout"))
                        .logoutHandler(handlers -> handlers.add(clearSiteDataHandler()))
                        .logoutSuccessHandler(logoutSuccessHandler()))
                .csrf(csrf -> csrf.csrfTokenRequestHandler(multipartCsrfHandler())
                        .accessDeniedHandler(csrfFailureHandler())
                        .requireCsrfProtectionMatcher(NEEDS_CSRF_TOKEN))
                .addFilterBefore(SecurityConfiguration::readForm, SecurityWebFiltersOrder.CSRF)
                .build();
    }

    /** The CSRF filter would meet a refused form twice, and Reactor would log the second time as an error of ours. */
    private static Mono<Void> readForm(ServerWebExchange exchange, WebFilterChain chain) {
        return NEEDS_CSRF_TOKEN
                .matches(exchange)
                .filter(ServerWebExchangeMatcher.MatchResult::isMatch)
                .flatMap(match -> exchange.getFormData())
                .then(Mono.defer(() -> chain.filter(exchange)));
    }

    /** Redirects to the login and saves the requested page for afterwards. Fragment requests are not saved. */
    private static ServerAuthenticationEntryPoint loginEntryPoint(InboxRequestCache wanted) {
        RedirectServerAuthenticationEntryPoint login = new RedirectServerAuthenticationEntryPoint("/login");
        login.setRequestCache(wanted);
        return (exchange, nobody) -> LoginController.isHtmxRequest(exchange)
                ? Mono.fromRunnable(() -> LoginController.redirectToLogin(exchange))
                : login.commence(exchange, nobody);
    }

    /** Remembers the inbox page requested before login. Other paths skip the lookup, so they need no session. */
    private static final class InboxRequestCache extends WebSessionServerRequestCache {
        @Override
        public Mono<Void> saveRequest(ServerWebExchange exchange) {
            return super.saveRequest(exchange)
                    .then(exchange.getSession().doOnNext(LoginController::shortenAnonymousSession))
                    .then();
        }

        @Override
        public Mono<ServerHttpRequest> removeMatchingRequest(ServerWebExchange exchange) {
            return exchange.getRequest().getPath().value().startsWith("/inbox")
                    ? super.removeMatchingRequest(exchange)
                    : Mono.empty();
        }
    }

    /** Also reads the CSRF token from multipart forms. */
    private static ServerCsrfTokenRequestHandler multipartCsrfHandler() {
        XorServerCsrfTokenRequestAttributeHandler handler = new XorServerCsrfTokenRequestAttributeHandler();
        handler.setTokenFromMultipartDataEnabled(true);
        return handler;
    }

    /** Redirects to the login form with the reason for the failure. */
    private static ServerAuthenticationFailureHandler loginFailureHandler() {
        ServerAuthenticationFailureHandler wrong = new RedirectServerAuthenticationFailureHandler("/login?error");
        ServerAuthenticationFailureHandler wait = new RedirectServerAuthenticationFailureHandler("/login?wait");
        return (exchange, problem) ->
                (problem instanceof LockedException ? wait : wrong).onAuthenticationFailure(exchange, problem);
    }

    /** Makes the current request available during authentication. */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    ServerWebExchangeContextFilter serverWebExchangeContextFilter() {
        return new ServerWebExchangeContextFilter();
    }

    /**
     * Clears residents' pictures and pages from the browser, so that its next user cannot see them. Browsers do this only over
     * HTTPS.
     */
    private static ServerLogoutHandler clearSiteDataHandler() {
        return new HeaderWriterServerLogoutHandler(
                new ClearSiteDataServerHttpHeadersWriter(Directive.CACHE, Directive.STORAGE));
    }

    /** Invalidates the session last. A Spring Security handler saves it again, which would fail after invalidation. */
    private static ServerLogoutSuccessHandler logoutSuccessHandler() {
        ServerLogoutSuccessHandler login = new RedirectServerLogoutSuccessHandler();
        return (logout, who) -> logout.getExchange()
                .getSession()
                .flatMap(WebSession::invalidate)
                .then(login.onLogoutSuccess(logout, who));
    }

    /** Sets the idle timeout for staff and redirects to the requested page, or to the inbox or the set-up guide by default. */
    private static ServerAuthenticationSuccessHandler loginSuccessHandler(Duration idle, FirstLogin firstLogin) {
        ServerAuthenticationSuccessHandler inbox = new RedirectServerAuthenticationSuccessHandler("/inbox");
        ServerRequestCache wanted = new WebSessionServerRequestCache();
        return (login, who) -> login.getExchange()
                .getSession()
                .doOnNext(session -> session.setMaxIdleTime(idle))
                .then(wanted.getRedirectUri(login.getExchange())
                        .map(URI::toString)
                        .defaultIfEmpty("/inbox"))
                .filter(page -> page.equals("/inbox") || page.equals(GUIDE))
                .flatMap(page -> firstLogin.opensGuide((StaffUser) Objects.requireNonNull(who.getPrincipal())))
                .defaultIfEmpty(false)
                .flatMap(guide -> guide
                        ? Mono.fromRunnable(() -> LoginController.redirect(login.getExchange(), GUIDE))
                        : inbox.onAuthenticationSuccess(login, who));
    }

    /** Handles an invalid CSRF token. Without a login its session has expired, so the login page is shown. */
    private static ServerAccessDeniedHandler csrfFailureHandler() {

        return (exchange, denied) -> exchange.getRequest().getPath().value().equals("/login")
                ? Mono.fromRunnable(() -> LoginController.redirect(exchange, "/login?expired"))
                : exchange.getSession()
                        .doOnNext(LoginController::shortenAnonymousSession)
                        .flatMap(session -> LoginController.isLoggedIn(session)
                                ? Mono.error(new ResponseStatusException(HttpStatus.FORBIDDEN))
                                : Mono.fromRunnable(() -> LoginController.redirect(exchange, "/login?ended")));
    }

    @Bean
    ReactiveUserDetailsService userDetailsService(StaffRepository accounts) {
        return username -> accounts.findByUsername(username).map(StaffUser::of);
    }

    @Bean
    static PasswordEncoder passwordEncoder() {
        return PasswordEncoderFactories.createDelegatingPasswordEncoder();
    }
}
