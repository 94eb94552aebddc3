package org.bandeng.ui;

import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.OwnerRepository;
import org.bandeng.community.ScopeRepository;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;

/** Gives the pages of answers the estates and organisations for which the user may write. */
@ControllerAdvice
@RequiredArgsConstructor
class OwnerChoicesAdvice {

    private static final Pattern PAGES =
            Pattern.compile("/inbox/(?:settings|(?:setup/)?facts|(?:faq|documents)(?:/.*)?|.*/faq)");

    private final OwnerRepository owners;
    private final ScopeRepository scopes;

    @ModelAttribute
    void populate(ServerHttpRequest request, Model model) {
        if (PAGES.matcher(request.getPath().pathWithinApplication().value()).matches()) {
            model.addAttribute(
                    "ownerChoices",
                    StaffUser.current()
                            .flatMap(user -> scopes.of(user.id())
                                    .zipWith(owners.current(), (scope, all) -> OwnerChoices.of(all, user, scope))));
        }
    }
}
