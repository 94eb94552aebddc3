package org.bandeng.ui;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.ScopeRepository;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;

/** Gives every page the logged-in user, the time formatter and the result of the form that led to it. */
@ControllerAdvice
@RequiredArgsConstructor
class PageAdvice {

    private final Times times;
    private final ScopeRepository scopes;

    @ModelAttribute
    void populate(ServerHttpRequest request, Model model) {
        model.addAttribute("times", times)
                .addAttribute("said", messageCode(request, "said"))
                .addAttribute("problem", messageCode(request, "problem"));
        // Residents' pages have no session.
        String path = request.getPath().pathWithinApplication().value();
        if (path.startsWith("/inbox")) {
            model.addAttribute("user", StaffUser.current())
                    .addAttribute("navigation", Navigation.at(path))
                    .addAttribute(
                            "mayChangeShared",
                            StaffUser.current()
                                    .flatMap(user -> scopes.of(user.id()).map(user::mayChangeShared)));
        }
    }

    /** Ignores other text, so that a link cannot put its own words on a page. */
    private static @Nullable String messageCode(ServerHttpRequest request, String name) {
        String code = request.getQueryParams().getFirst(name);
        return code != null && code.matches("[a-z-]{1,30}") ? code : null;
    }
}
