package org.bandeng.sandbox.web;

import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.sandbox.Phones;
import org.bandeng.sandbox.SimulatedPlatform;
import org.bandeng.sandbox.WebhookClient;
import org.bandeng.wechat.SandboxMode;
import org.bandeng.wechat.webhook.MessageSignature;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.CookieValue;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

/** Simulates the lists of templates, and the JS-SDK with its prompt for subscription notices. */
@RestController
@RequestMapping("/sandbox")
@Conditional(SandboxMode.class)
@RequiredArgsConstructor
class SubscriptionApiController {

    /** The template that one consent allows for good. */
    static final String LASTING = "sandbox-invitation";

    private static final String FIELDS =
            "编号:{{character_string1.DATA}}\n事项:{{thing2.DATA}}\n说明:{{thing3.DATA}}\n时间:{{time4.DATA}}";
    private static final String JS_TICKET = "sandbox-js-ticket";

    private final SimulatedPlatform platform;
    private final Phones phones;
    private final WebhookClient webhookClient;

    @GetMapping("/cgi-bin/template/get_all_private_template")
    Mono<Map<String, Object>> templates(@RequestParam(name = "access_token", defaultValue = "") String token) {
        Map<String, String> template = Map.of("template_id", "sandbox-ticket", "title", "工单进度通知", "content", FIELDS);
        return platform.call(token, () -> Map.of("template_list", List.of(template)));
    }

    @GetMapping("/wxaapi/newtmpl/gettemplate")
    Mono<Map<String, Object>> subscriptionTemplates(
            @RequestParam(name = "access_token", defaultValue = "") String token) {
        List<Map<String, Object>> templates = List.of(
                Map.of("priTmplId", LASTING, "title", "活动和议事邀请", "type", 3, "content", FIELDS),
                Map.of("priTmplId", "sandbox-resolved", "title", "办结通知", "type", 2, "content", FIELDS));
        return platform.call(token, () -> SimulatedPlatform.response(0, Map.of("data", templates)));
    }

    @GetMapping("/cgi-bin/ticket/getticket")
    Mono<Map<String, Object>> ticket(@RequestParam(name = "access_token", defaultValue = "") String token) {
        return platform.call(
                token, () -> SimulatedPlatform.response(0, Map.of("ticket", JS_TICKET, "expires_in", 7200)));
    }

    @GetMapping(path = "/open/js/jweixin-1.6.0.js", produces = "text/javascript;charset=UTF-8")
    Resource sdk() {
        return new ClassPathResource("sandbox/jweixin.js");
    }

    /** What the simulated JS-SDK sends when the resident allows a template. */
    record Prompt(String template, String url, String nonceStr, String timestamp, String signature) {}

    /** Takes a consent if the page is signed correctly, and reports it to the webhook. */
    @PostMapping("/open/subscribe")
    Mono<ResponseEntity<Void>> subscribe(
            @CookieValue(name = SimulatorController.COOKIE, defaultValue = "") String cookie,
            @ModelAttribute Prompt prompt) {
        String signed = "jsapi_ticket=" + JS_TICKET + "&noncestr=" + prompt.nonceStr + "&timestamp=" + prompt.timestamp
                + "&url=" + prompt.url;
        return Mono.justOrEmpty(phones.find(cookie))
                .filter(phone -> MessageSignature.of(signed).equals(prompt.signature))
                .flatMap(phone ->
                        webhookClient.sendConsent(phone, prompt.template).thenReturn(HttpStatus.NO_CONTENT))
                .defaultIfEmpty(HttpStatus.FORBIDDEN)
                .map(status -> ResponseEntity.status(status).build());
    }
}
