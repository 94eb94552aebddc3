package org.bandeng.portal.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentRepository;
import org.bandeng.media.MediaService;
import org.bandeng.portal.ResidentLoginService;
import org.bandeng.portal.SignedLinkService;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Opens the login and picture links of {@link SignedLinkService}. */
@Controller
@RequiredArgsConstructor
class ChatLinkController {

    private final SignedLinkService links;
    private final ResidentLoginService login;
    private final ResidentRepository residents;
    private final MediaService media;

    @GetMapping("/r/login/{token}")
    Mono<String> logIn(@PathVariable String token, ServerWebExchange exchange, Model model) {
        return Mono.justOrEmpty(links.residentOf(token))
                .flatMap(residents::find)
                .filter(resident -> !resident.isErased())
                .map(resident -> login.logIn(resident.openId(), exchange))
                .switchIfEmpty(Mono.fromSupplier(() -> {
                    exchange.getResponse().setStatusCode(HttpStatus.NOT_FOUND);
                    model.addAttribute("expired", true);
                    return "portal/login";
                }));
    }

    @GetMapping("/r/pictures/{token}")
    Mono<ResponseEntity<Resource>> picture(@PathVariable String token) {
        return Mono.justOrEmpty(links.pictureOf(token))
                .flatMap(media::load)
                .map(kept -> ResponseEntity.ok()
                        .contentType(MediaType.parseMediaType(kept.contentType()))
                        .header("Content-Security-Policy", "default-src 'none'; sandbox")
                        .<Resource>body(new ByteArrayResource(kept.bytes())))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }
}
