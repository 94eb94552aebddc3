package org.bandeng.portal;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.UploadPermission;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Allows uploads from a ticket's page if its link is valid, and from the other resident pages after a WeChat login. */
@Component
@RequiredArgsConstructor
class ResidentUploads implements UploadPermission {

    private static final String TICKET = "/r/t/";

    private final SignedLinkService links;
    private final WorkLinkService workLinks;
    private final ResidentLoginService login;

    @Override
    public String pathPrefix() {
        return "/r/";
    }

    @Override
    public Mono<Boolean> isAllowed(ServerWebExchange exchange) {
        String path = exchange.getRequest().getPath().value();
        if (path.startsWith(WorkLinkService.PAGE)) {
            return Mono.just(workLinks.isSigned(
                    path.substring(WorkLinkService.PAGE.length()).replaceFirst("/.*", "")));
        }
        boolean known = path.startsWith(TICKET)
                ? links.ticketOf(path.substring(TICKET.length()).replaceFirst("/.*", ""))
                        .isPresent()
                : login.currentOpenId(exchange).isPresent();
        return Mono.just(known);
    }
}
