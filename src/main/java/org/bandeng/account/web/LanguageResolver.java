package org.bandeng.account.web;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContext;
import org.springframework.context.i18n.SimpleLocaleContext;
import org.springframework.http.HttpCookie;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.adapter.WebHttpHandlerBuilder;
import org.springframework.web.server.i18n.LocaleContextResolver;

/** Resolves the language from its cookie. Without one, the staff's screens follow the browser, and all else is Chinese. */
@Component(WebHttpHandlerBuilder.LOCALE_CONTEXT_RESOLVER_BEAN_NAME)
class LanguageResolver implements LocaleContextResolver {

    private static final Pattern SCREENS = Pattern.compile("/(login|inbox|simulator)(/.*)?");

    /** Downloads and printouts are read by other people and programs than the one who fetches them. */
    private static final Pattern HANDOUTS =
            Pattern.compile(".*(\\.(csv|xlsx|docx)|/(minutes|sheet|invitations|doors))|/inbox/.*/code");

    @Override
    public LocaleContext resolveLocaleContext(ServerWebExchange exchange) {
        return new SimpleLocaleContext(isEnglish(exchange.getRequest()) ? Locale.ENGLISH : Locale.SIMPLIFIED_CHINESE);
    }

    @Override
    public void setLocaleContext(ServerWebExchange exchange, @Nullable LocaleContext localeContext) {
        throw new UnsupportedOperationException("A person chooses the language, at /language");
    }

    private static boolean isEnglish(ServerHttpRequest request) {
        HttpCookie chosen = request.getCookies().getFirst(LanguageController.COOKIE);
        if (chosen != null) {
            return chosen.getValue().equals("en");
        }
        String path = request.getPath().pathWithinApplication().value();
        return SCREENS.matcher(path).matches() && !HANDOUTS.matcher(path).matches() && prefersEnglish(request);
    }

    /** Whoever names only other languages is more likely to read English than Chinese. */
    private static boolean prefersEnglish(ServerHttpRequest request) {
        List<String> accepted = acceptedLanguages(request);
        return accepted.stream()
                .filter(language -> language.equals("en") || language.equals("zh"))
                .findFirst()
                .map("en"::equals)
                .orElse(!accepted.isEmpty());
    }

    /** Returns the preferred language first; empty if the header is missing or malformed. */
    private static List<String> acceptedLanguages(ServerHttpRequest request) {
        try {
            return request.getHeaders().getAcceptLanguage().stream()
                    .filter(range -> range.getWeight() > 0)
                    .map(range -> Locale.forLanguageTag(range.getRange()).getLanguage())
                    .filter(language -> !language.isEmpty())
                    .toList();
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return List.of();
        }
    }
}
