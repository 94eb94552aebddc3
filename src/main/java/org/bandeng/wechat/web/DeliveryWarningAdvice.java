package org.bandeng.wechat.web;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffLinks;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.StoreTimeouts;
import org.bandeng.notification.AccountChannels;
import org.bandeng.notification.DeliveryAttemptRepository;
import org.bandeng.notification.NotificationService;
import org.bandeng.notification.staff.GroupRobot;
import org.bandeng.notification.staff.RobotStatus;
import org.bandeng.notification.staff.StaffChannel;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.bandeng.wechat.SendFailures;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lets the inbox say that messages do not arrive, and what the office can do about it. */
@ControllerAdvice
@RequiredArgsConstructor
class DeliveryWarningAdvice {

    /** The pages with the queue or the reply box. */
    private static final Pattern WORKBENCH = Pattern.compile("/inbox(/queue|/(tickets|residents)/[0-9]+(/.*)?)?");

    private static final Pattern ERRCODE = Pattern.compile("answered ([0-9]+)");
    private static final Pattern ADDRESS = Pattern.compile("\\bip:? ?([0-9a-fA-F]*[.:][0-9a-fA-F.:]+)");
    private static final Duration SHOWN_FOR = Duration.ofDays(1);

    private final ApiCircuitBreaker circuitBreaker;
    private final SendFailures sendFailures;
    private final GroupRobot robot;
    private final RobotStatus robotStatus;
    private final DeliveryAttemptRepository attempts;
    private final AccountChannels account;
    private final StaffChannel weCom;
    private final StaffRepository staff;
    private final StaffLinks links;
    private final NotificationService notifications;
    private final StoreTimeouts timeouts;
    private final Clock clock;

    /**
     * A refusal that concerns every recipient.
     *
     * @param platform wechat or wecom
     * @param address ours as the platform sees it; empty if it has not said so
     */
    record Refusal(String platform, String errcode, String address) {

        static Mono<Refusal> in(String platform, String problem) {
            Matcher errcode = ERRCODE.matcher(problem);
            Matcher address = ADDRESS.matcher(problem);
            return errcode.find()
                    ? Mono.just(new Refusal(platform, errcode.group(1), address.find() ? address.group(1) : ""))
                    : Mono.empty();
        }
    }

    @ModelAttribute("refusals")
    Mono<List<Refusal>> refusals(ServerHttpRequest request) {
        return WORKBENCH.matcher(request.getPath().value()).matches()
                ? Flux.concat(ofWeChat(), ofWeCom()).collectList()
                : Mono.just(List.of());
    }

    /** The page must open while Redis is down. */
    private Mono<Refusal> ofWeChat() {
        return circuitBreaker
                .lastRefusal()
                .filter(problem -> !account.onlyReplies())
                .timeout(timeouts.warningLookup())
                .onErrorComplete()
                .flatMap(problem -> Refusal.in("wechat", problem));
    }

    private Mono<Refusal> ofWeCom() {
        return weCom.isConnected()
                ? attempts.lastRefusalOfWeCom(clock.instant().minus(SHOWN_FOR))
                        .flatMap(problem -> Refusal.in("wecom", problem))
                : Mono.empty();
    }

    /** Returns the error while WeChat is out of service, or else an empty string. */
    @ModelAttribute("weChatOutage")
    String weChatOutage() {
        return sendFailures.outage().orElse("");
    }

    /** Returns why the last message did not reach the staff's group, or else an empty string. */
    @ModelAttribute("robotFailure")
    String robotFailure() {
        return robot.isConfigured() ? robotStatus.failure() : "";
    }

    /** Returns whether nobody in the office is sure to get an alert on their phone. */
    @ModelAttribute("nobodyAlerted")
    Mono<Boolean> nobodyAlerted(ServerHttpRequest request) {
        return request.getPath().value().equals("/inbox")
                ? staff.findOfficeStaffWithPushes()
                        .collectList()
                        .flatMapIterable(all -> all)
                        .concatMap(member -> notifications.alwaysReaches(member.id(), "work-unassigned"))
                        .all(reached -> !reached)
                : Mono.just(false);
    }

    /** Returns how many colleagues need a new code since the AppID has changed. */
    @ModelAttribute("toInviteAgain")
    Mono<Long> toInviteAgain(ServerHttpRequest request) {
        return List.of("/inbox", "/inbox/staff").contains(request.getPath().value())
                ? links.countToInviteAgain()
                : Mono.just(0L);
    }
}
