package org.bandeng.setup.web;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.setup.AccountSteps;
import org.bandeng.wechat.rights.AccountRight;
import org.bandeng.wechat.rights.AccountRights;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import reactor.core.publisher.Mono;

/** Lets administrators link their own WeChat and send it a message. The first proves the way in, the second the way out. */
@Controller
@RequestMapping("/inbox/setup/test")
@RequiredArgsConstructor
class TestMessageController {

    private final StaffRepository staff;
    private final LinkCodes linkCodes;
    private final NotificationService notifications;
    private final OfficeSettings office;
    private final AccountSteps steps;
    private final AccountRights rights;

    @GetMapping
    Mono<String> page(@AuthenticationPrincipal StaffUser user, Model model) {
        model.addAttribute("pushes", rights.allows(AccountRight.SERVICE_MESSAGES));
        return staff.find(user.id())
                .doOnNext(me -> model.addAttribute("linked", me.weChat() != null))
                .then(steps.lastTest())
                .doOnNext(last -> model.addAttribute("last", last))
                .thenReturn("setup/test");
    }

    @PostMapping("/code")
    Mono<String> code(@AuthenticationPrincipal StaffUser user, Model model) {
        return linkCodes
                .issue(user.id())
                .doOnNext(code -> model.addAttribute("code", code))
                .then(page(user, model));
    }

    @PostMapping
    Mono<String> send(@AuthenticationPrincipal StaffUser user) {
        return staff.find(user.id())
                .mapNotNull(StaffMember::weChat)
                .flatMap(weChat -> notifications.send(
                        List.of(weChat), Notice.of(AccountSteps.TEST_MESSAGE).with("name", office.name())))
                .thenReturn("redirect:/inbox/setup/test");
    }
}
