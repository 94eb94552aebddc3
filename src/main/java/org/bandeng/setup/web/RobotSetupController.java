package org.bandeng.setup.web;

import java.util.Locale;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.staff.GroupRobot;
import org.bandeng.notification.staff.RobotStatus;
import org.bandeng.ui.Form;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Connects the group robot. Its address holds its key, so no response contains it. */
@Controller
@RequestMapping(RobotSetupController.PAGE)
@RequiredArgsConstructor
class RobotSetupController {

    static final String PAGE = "/inbox/setup/robot";

    private final GroupRobot robot;
    private final RobotStatus status;
    private final StoredSettings settings;
    private final MessageSource texts;

    @GetMapping
    String page(Model model) {
        model.addAttribute("connected", robot.isConfigured())
                .addAttribute("lastFailure", status.failure())
                .addAttribute("fixed", settings.isFromEnvironment(GroupRobot.URL));
        return "setup/robot";
    }

    /** Only a robot that has taken a message is saved, so a mistake cannot replace one that works. */
    @PostMapping
    Mono<String> connect(Form form, ServerWebExchange exchange, Model model) {
        ValidationException.require(!settings.isFromEnvironment(GroupRobot.URL), "from-environment", "");
        String url = form.optional("url", 500);
        String secret = form.optional("secret", 200);
        if (!url.matches(GroupRobot.ADDRESS)) {
            return refuse("invalid", "", exchange, model);
        }
        return robot.alertAt(url, secret, testText())
                .then(Mono.defer(() -> settings.save(Map.of(GroupRobot.URL, url, GroupRobot.SECRET, secret))))
                .doOnSuccess(saved -> status.clear())
                .thenReturn("redirect:" + PAGE + "?said=robot-sent")
                .onErrorResume(GroupRobot.PostException.class, failure -> refuse(failure, exchange, model));
    }

    @PostMapping("/test")
    Mono<String> test(ServerWebExchange exchange, Model model) {
        return robot.alert(testText())
                .thenReturn("redirect:" + PAGE + (robot.isConfigured() ? "?said=robot-sent" : ""))
                .onErrorResume(GroupRobot.PostException.class, failure -> refuse(failure, exchange, model));
    }

    @PostMapping("/end")
    Mono<String> disconnect() {
        ValidationException.require(!settings.isFromEnvironment(GroupRobot.URL), "from-environment", "");
        return settings.save(Map.of(GroupRobot.URL, "", GroupRobot.SECRET, ""))
                .doOnSuccess(saved -> status.clear())
                .thenReturn("redirect:" + PAGE + "?said=robot-ended");
    }

    private String testText() {
        return texts.getMessage("robot.test.text", null, Locale.CHINA);
    }

    private Mono<String> refuse(GroupRobot.PostException failure, ServerWebExchange exchange, Model model) {
        return refuse(failure.answer().isEmpty() ? "unreachable" : "refused", failure.answer(), exchange, model);
    }

    private Mono<String> refuse(String reason, String answer, ServerWebExchange exchange, Model model) {
        AuditLog.setDetail(exchange, "refused");
        model.addAttribute("failure", reason).addAttribute("answer", answer);
        return Mono.just(page(model));
    }
}
