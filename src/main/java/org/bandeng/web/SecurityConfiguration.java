package org.bandeng.web;

import java.time.Duration;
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
import org.springframework.security.web.server.authorization.HttpStatusServerAccessDeniedHandler;
import org.springframework.security.web.server.authorization.ServerAccessDeniedHandler;
import org.springframework.security.web.server.context.NoOpServerSecurityContextRepository;
import org.springframework.security.web.server.csrf.CsrfWebFilter;
import org.springframework.security.web.server.csrf.ServerCsrfTokenRequestHandler;
import org.springframework.security.web.server.csrf.XorServerCsrfTokenRequestAttributeHandler;
import org.springframework.security.web.server.header.ClearSiteDataServerHttpHeadersWriter;
import org.springframework.security.web.server.header.ClearSiteDataServerHttpHeadersWriter.Directive;
import org.springframework.security.web.server.header.ReferrerPolicyServerHttpHeadersWriter.ReferrerPolicy;
import org.springframework.security.web.server.header.XFrameOptionsServerHttpHeadersWriter.Mode;
import org.springframework.security.web.server.savedrequest.WebSessionServerRequestCache;
import org.springframework.security.web.server.util.matcher.AndServerWebExchangeMatcher;
import org.springframework.security.web.server.util.matcher.NegatedServerWebExchangeMatcher;
import org.springframework.security.web.server.util.matcher.ServerWebExchangeMatchers;
import org.springframework.web.filter.reactive.ServerWebExchangeContextFilter;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebSession;
import reactor.core.publisher.Mono;

/** Who may see what. */
@Configuration(proxyBeanMethods = false)
class SecurityConfiguration {

    /** No script, style or frame but our own; the data: images are those inside Tabler's stylesheet. */
    private static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; "
            + "img-src 'self' data:; media-src 'self' blob:; font-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; "
            + "frame-ancestors 'none'";

    /**
     * Where no cookie alone gives any right to change something: the sandbox's platform proves itself by token, and
     * residents' pages by what nobody else knows, the address that the form posts to or a sealed token in it.
     */
    private static final String[] MACHINES = {"/sandbox/**", "/r/**", "/open311/**"};

    private static final String[] EVERYBODY = {
        "/",
        "/sandbox/**",
        "/simulator/**",
        "/r/**",
        "/open311/**",
        "/login",
        "/language",
        "/favicon.ico",
        "/actuator/health/**"
    };

    /** Who hands tickets out: for who rings up, and for what the bot learns. */
    private static final String[] DISPATCHERS = {
        "/inbox/report", "/inbox/lessons/**", "/inbox/answers/**", "/inbox/faq", "/inbox/bulk/**", "/inbox/visits/**"
    };

    private static final String[] DISPATCHERS_FORMS = {
        "/inbox/tickets/*/merge",
        "/inbox/tickets/*/split",
        "/inbox/tickets/*/link",
        "/inbox/tickets/*/category",
        "/inbox/tickets/*/place",
        "/inbox/tickets/*/summary",
        "/inbox/tickets/*/priority",
        "/inbox/topics/**",
        "/inbox/activities/**",
        "/inbox/volunteers/**"
    };

    /** What everybody changes for themselves. */
    private static final String[] OWN = {"/inbox/account/**", "/inbox/views/**"};

    /** What residents say and show, whoever they are, and what they do together: names stand everywhere in it. */
    private static final String[] CONVERSATIONS = {
        "/inbox/residents/**", "/inbox/media/**", "/inbox/topics/**", "/inbox/activities/**", "/inbox/volunteers/**"
    };

    /**
     * Where it does not matter who is logged in: no page is without its style because it takes long to find out who asks.
     */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    SecurityWebFilterChain withoutLogin(ServerHttpSecurity http) {
        return headers(http.securityMatcher(ServerWebExchangeMatchers.pathMatchers("/assets/**", "/webjars/**"))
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
            @Value("${spring.session.timeout}") Duration idle) {
        WantedPage wanted = new WantedPage();
        return headers(http)
                .authorizeExchange(exchange -> exchange.pathMatchers(EVERYBODY)
                        .permitAll()
                        .pathMatchers("/actuator/prometheus")
                        .access((nobody, context) -> Mono.just(new AuthorizationDecision(
                                metrics.isGiven(context.getExchange().getRequest()))))
                        .pathMatchers(
                                "/inbox/staff/**",
                                "/inbox/directory/**",
                                "/inbox/wechat/**",
                                "/inbox/qr/**",
                                "/inbox/dialogs/**",
                                "/inbox/audit",
                                "/inbox/rules",
                                "/inbox/hours",
                                "/inbox/routing",
                                "/inbox/setup/**")
                        .hasRole("ADMIN")
                        .pathMatchers(DISPATCHERS)
                        .hasRole("DISPATCHER")
                        .pathMatchers(HttpMethod.POST, DISPATCHERS_FORMS)
                        .hasRole("DISPATCHER")
                        .pathMatchers(OWN)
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
                        .authenticationSuccessHandler(toTheInbox(idle))
                        .authenticationFailureHandler(backToLogin()))
                .exceptionHandling(handling -> handling.authenticationEntryPoint(toLogin(wanted))
                        .accessDeniedHandler((exchange, denied) -> audit.refused(exchange)
                                .then(Mono.error(() -> new ResponseStatusException(HttpStatus.FORBIDDEN)))))
                .requestCache(cache -> cache.requestCache(wanted))
                .logout(logout -> logout.requiresLogout(
                                ServerWebExchangeMatchers.pathMatchers(HttpMethod.POST, "/logout"))
                        .logoutHandler(handlers -> handlers.add(forgetPages()))
                        .logoutSuccessHandler(withoutSession()))
                .csrf(csrf -> csrf.csrfTokenRequestHandler(alsoInForms())
                        .accessDeniedHandler(withoutToken())
                        .requireCsrfProtectionMatcher(new AndServerWebExchangeMatcher(
                                CsrfWebFilter.DEFAULT_CSRF_MATCHER,
                                new NegatedServerWebExchangeMatcher(ServerWebExchangeMatchers.pathMatchers(MACHINES)))))
                .build();
    }

    /** To the login, and from there to the page that was wanted; not so from a part of one that loads itself again. */
    private static ServerAuthenticationEntryPoint toLogin(WantedPage wanted) {
        RedirectServerAuthenticationEntryPoint login = new RedirectServerAuthenticationEntryPoint("/login");
        login.setRequestCache(wanted);
        return (exchange, nobody) -> LoginController.isPart(exchange)
                ? Mono.fromRunnable(() -> LoginController.sendThere(exchange))
                : login.commence(exchange, nobody);
    }

    /** Remembers which page of the inbox somebody wanted before they logged in; whatever else is asked for needs no session. */
    private static final class WantedPage extends WebSessionServerRequestCache {
        @Override
        public Mono<Void> saveRequest(ServerWebExchange exchange) {
            return super.saveRequest(exchange)
                    .then(exchange.getSession().doOnNext(LoginController::endSoon))
                    .then();
        }

        @Override
        public Mono<ServerHttpRequest> removeMatchingRequest(ServerWebExchange exchange) {
            return exchange.getRequest().getPath().value().startsWith("/inbox")
                    ? super.removeMatchingRequest(exchange)
                    : Mono.empty();
        }
    }

    /** Reads the token from forms with files, too. */
    private static ServerCsrfTokenRequestHandler alsoInForms() {
        XorServerCsrfTokenRequestAttributeHandler handler = new XorServerCsrfTokenRequestAttributeHandler();
        handler.setTokenFromMultipartDataEnabled(true);
        return handler;
    }

    /** Back to the form, with why. */
    private static ServerAuthenticationFailureHandler backToLogin() {
        ServerAuthenticationFailureHandler wrong = new RedirectServerAuthenticationFailureHandler("/login?error");
        ServerAuthenticationFailureHandler wait = new RedirectServerAuthenticationFailureHandler("/login?wait");
        return (exchange, problem) ->
                (problem instanceof LockedException ? wait : wrong).onAuthenticationFailure(exchange, problem);
    }

    /** Who logs in is looked up with the request at hand. */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    ServerWebExchangeContextFilter serverWebExchangeContextFilter() {
        return new ServerWebExchangeContextFilter();
    }

    /** Whoever uses the browser next finds no pictures or pages of residents in it. Browsers do it for https alone. */
    private static ServerLogoutHandler forgetPages() {
        return new HeaderWriterServerLogoutHandler(
                new ClearSiteDataServerHttpHeadersWriter(Directive.CACHE, Directive.STORAGE));
    }

    /** Ends the session last: a handler of Spring Security's own saves it once more, which fails when it has ended. */
    private static ServerLogoutSuccessHandler withoutSession() {
        ServerLogoutSuccessHandler login = new RedirectServerLogoutSuccessHandler();
        return (logout, who) -> logout.getExchange()
                .getSession()
                .flatMap(WebSession::invalidate)
                .then(login.onLogoutSuccess(logout, who));
    }

    /** To the page that was asked for, or else to the inbox. From now on the session lasts as long as one of the staff may. */
    private static ServerAuthenticationSuccessHandler toTheInbox(Duration idle) {
        ServerAuthenticationSuccessHandler inbox = new RedirectServerAuthenticationSuccessHandler("/inbox");
        return (login, who) -> login.getExchange()
                .getSession()
                .doOnNext(session -> session.setMaxIdleTime(idle))
                .then(inbox.onAuthenticationSuccess(login, who));
    }

    /** A login page that was open for too long has no session any more: it is shown once more. Other forms are refused. */
    private static ServerAccessDeniedHandler withoutToken() {
        ServerAccessDeniedHandler refused = new HttpStatusServerAccessDeniedHandler(HttpStatus.FORBIDDEN);
        return (exchange, denied) -> exchange.getRequest().getPath().value().equals("/login")
                ? Mono.fromRunnable(() -> LoginController.send(exchange, "/login?expired"))
                : refused.handle(exchange, denied);
    }

    @Bean
    ReactiveUserDetailsService userDetailsService(StaffRepository accounts) {
        return username -> accounts.named(username).map(StaffUser::of);
    }

    @Bean
    static PasswordEncoder passwordEncoder() {
        return PasswordEncoderFactories.createDelegatingPasswordEncoder();
    }
}
