package org.bandeng.portal;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.community.OpenId;
import org.bandeng.crypto.RandomCodes;
import org.bandeng.crypto.SignedTokens;
import org.bandeng.wechat.WeChatLogin;
import org.bandeng.wechat.WeChatLogin.LoginResult;
import org.springframework.http.HttpCookie;
import org.springframework.http.ResponseCookie;
import org.springframework.stereotype.Service;
import org.springframework.ui.Model;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Logs residents in through WeChat OAuth or a signed link, and stores their openid in a signed cookie. */
@Service
@RequiredArgsConstructor
@Slf4j
public class ResidentLoginService {

    private static final String RESIDENT = "bandeng-resident";
    private static final String STATE = "bandeng-state";
    private static final String PURPOSE = "resident";
    private static final String FORM = "form";
    private static final Pattern PAGES = Pattern.compile("[a-z]{1,20}(?:/[0-9]{1,18})?");
    private static final Duration STATE_LIFE = Duration.ofMinutes(10);

    /** The maximum number of redirects to WeChat per login. */
    private static final int MAX_ATTEMPTS = 2;

    private final WeChatLogin weChat;
    private final SignedTokens signedTokens;
    private final PublicAddress address;
    private final PortalProperties properties;

    /** Returns the logged-in resident's openid, or empty if nobody is logged in. */
    public Optional<OpenId> currentOpenId(ServerWebExchange exchange) {
        return cookie(exchange, RESIDENT)
                .flatMap(token -> signedTokens.verify(PURPOSE, token))
                .map(OpenId::new);
    }

    /** Returns a CSRF token for the logged-in resident's forms, or an empty string if nobody is logged in. */
    public String formToken(ServerWebExchange exchange) {
        return currentOpenId(exchange)
                .map(openId -> signedTokens.sign(FORM, openId.value(), properties.loginLife()))
                .orElse("");
    }

    /** Returns whether the CSRF token matches the current login. Also true if there is neither a login nor a valid token. */
    public boolean matchesFormToken(ServerWebExchange exchange, String token) {
        return signedTokens.verify(FORM, token).map(OpenId::new).equals(currentOpenId(exchange));
    }

    /** Redirects to WeChat's login, which then returns to the requested page. Without that login, explains how to get a link. */
    public String redirectToLogin(ServerWebExchange exchange, int tries) {
        Optional<String> here = address.get();
        if (here.isEmpty()) {
            log.warn("A resident wanted to log in, but bandeng.public-url is not set");
            return "portal/sorry";
        }
        String state = RandomCodes.hex(16);
        exchange.getResponse()
                .addCookie(cookie(
                        exchange, STATE, "%s.%d.%s".formatted(state, tries, requestedPage(exchange)), STATE_LIFE));
        return weChat.isAvailable()
                ? "redirect:" + weChat.authorizationUrl(here.get() + "/r/oauth", state)
                : "portal/login";
    }

    /** Handles WeChat's OAuth callback. */
    public Mono<String> callback(String code, String state, ServerWebExchange exchange, Model model) {
        String[] expected = cookie(exchange, STATE).orElse("").split("\\.", 3);
        if (expected.length != 3 || !expected[0].equals(state)) {
            // The state is another person's or has expired. Start again from the resident's own page.
            return Mono.just("redirect:/r/me");
        }
        int tries = "1".equals(expected[1]) ? 1 : MAX_ATTEMPTS;
        return weChat.identify(code, state)
                .map(who -> completeLogin(who, tries, exchange, model))
                .onErrorResume(problem -> {
                    log.warn("WeChat did not say whose phone it is", problem);
                    return Mono.just("portal/sorry");
                });
    }

    /** Logs in a resident who has been identified, and redirects to the page that asked for the login. */
    public String logIn(OpenId resident, ServerWebExchange exchange) {
        String token = signedTokens.sign(PURPOSE, resident.value(), properties.loginLife());
        exchange.getResponse().addCookie(cookie(exchange, RESIDENT, token, properties.loginLife()));
        return "redirect:/r/" + requestedPage(exchange);
    }

    private String completeLogin(LoginResult who, int tries, ServerWebExchange exchange, Model model) {
        if (who instanceof LoginResult.Known known) {
            return logIn(known.openId(), exchange);
        }
        if (who instanceof LoginResult.InvalidCode && tries < MAX_ATTEMPTS) {
            return redirectToLogin(exchange, MAX_ATTEMPTS);
        }
        model.addAttribute("preview", who instanceof LoginResult.Preview);
        return "portal/sorry";
    }

    /** Returns the page requested before the login. It is always a portal page, even if the cookie was tampered with. */
    private static String requestedPage(ServerWebExchange exchange) {
        String path = exchange.getRequest().getPath().value();
        boolean back = path.endsWith("/oauth") || path.startsWith("/r/login/");
        String page =
                back ? cookie(exchange, STATE).orElse("").replaceFirst(".*\\.", "") : path.substring("/r/".length());
        return PAGES.matcher(page).matches() && !page.equals("oauth") ? page : "me";
    }

    private static Optional<String> cookie(ServerWebExchange exchange, String name) {
        return Optional.ofNullable(exchange.getRequest().getCookies().getFirst(name))
                .map(HttpCookie::getValue)
                .filter(value -> !value.isEmpty());
    }

    private static ResponseCookie cookie(ServerWebExchange exchange, String name, String value, Duration life) {
        URI uri = exchange.getRequest().getURI();
        return ResponseCookie.from(name, value)
                .path("/r")
                .maxAge(life)
                .httpOnly(true)
                .secure("https".equals(uri.getScheme()))
                .sameSite("Lax")
                .build();
    }
}
