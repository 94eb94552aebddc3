package org.bandeng.account.web;

import java.net.URI;
import java.time.Duration;
import org.springframework.http.ResponseCookie;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Stores the user's language choice, which overrides the browser's language. */
@Controller
class LanguageController {

    static final String COOKIE = "language";
    private static final Duration COOKIE_MAX_AGE = Duration.ofDays(365);

    @GetMapping("/language")
    ResponseEntity<Void> choose(@RequestParam String to, @RequestParam(defaultValue = "") String from) {
        String language = to.equals("en") ? "en" : "zh";
        ResponseCookie cookie = ResponseCookie.from(COOKIE, language)
                .path("/")
                .maxAge(COOKIE_MAX_AGE)
                .httpOnly(true)
                .sameSite("Lax")
                .build();
        return ResponseEntity.status(303)
                .header("Set-Cookie", cookie.toString())
                .location(URI.create(from.equals("simulator") ? "/simulator" : "/inbox"))
                .build();
    }
}
