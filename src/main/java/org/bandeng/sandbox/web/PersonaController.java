package org.bandeng.sandbox.web;

import java.util.List;
import java.util.Locale;
import lombok.RequiredArgsConstructor;
import org.bandeng.sandbox.Phone;
import org.bandeng.sandbox.Phones;
import org.bandeng.wechat.SandboxMode;
import org.springframework.context.annotation.Conditional;
import org.springframework.http.HttpCookie;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.CookieValue;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Switches the simulator between the phones of a resident, a neighbour and the repairer, and offers each some sentences. */
@Controller
@Conditional(SandboxMode.class)
@RequiredArgsConstructor
class PersonaController {

    private static final String PAGE = "redirect:/simulator";

    private final Phones phones;
    private final DemoRepairer repairer;

    @PostMapping("/simulator/personas/{code:resident|neighbour}")
    Mono<String> playResident(@PathVariable String code, ServerWebExchange exchange) {
        Persona persona = Persona.valueOf(code.toUpperCase(Locale.ROOT));
        return openIdIn(persona.cookieName(), exchange)
                .defaultIfEmpty(persona.newOpenId())
                .map(openId -> show(openId, exchange));
    }

    @PostMapping("/simulator/personas/repairer")
    Mono<String> playRepairer(ServerWebExchange exchange) {
        return repairer.find()
                .flatMap(member -> repairer.phoneOf(member)
                        .map(openId -> show(openId, exchange))
                        .defaultIfEmpty(PAGE + "?problem=repairer-linked"))
                .defaultIfEmpty(PAGE + "?problem=no-repairer");
    }

    @GetMapping("/simulator/sentences")
    String sentences(@CookieValue(SimulatorController.COOKIE) String cookie, Locale language, Model model) {
        boolean english = language.equals(Locale.ENGLISH);
        Flux<Sentence> first = Flux.fromIterable(english ? Sentence.ENGLISH : List.of());
        Flux<Sentence> last = english ? Flux.just(Sentence.PERSON) : Flux.empty();
        Flux<Sentence> sentences = switch (Persona.of(cookie)) {
            case RESIDENT ->
                first.concatWith(Flux.fromIterable(Sentence.OF_RESIDENT)).concatWith(last);
            case NEIGHBOUR ->
                first.concatWith(Flux.fromIterable(Sentence.OF_NEIGHBOUR)).concatWith(last);
            case REPAIRER ->
                Mono.justOrEmpty(phones.find(cookie))
                        .flatMap(repairer::newestJob)
                        .flatMapIterable(job -> Sentence.ofRepairer(job, english))
                        .defaultIfEmpty(Sentence.MY_JOBS);
        };
        model.addAttribute("sentences", sentences.collectList());
        return "simulator :: sentences";
    }

    private Mono<String> openIdIn(String cookieName, ServerWebExchange exchange) {
        return Mono.justOrEmpty(exchange.getRequest().getCookies().getFirst(cookieName))
                .map(HttpCookie::getValue)
                .flatMap(openId -> Mono.justOrEmpty(phones.find(openId)))
                .map(Phone::openId);
    }

    private static String show(String openId, ServerWebExchange exchange) {
        SimulatorController.remember(openId, exchange);
        return PAGE;
    }
}
