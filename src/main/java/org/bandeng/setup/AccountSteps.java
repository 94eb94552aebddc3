package org.bandeng.setup;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.data.Settings;
import org.bandeng.notification.NoticeHistory;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.ui.Times;
import org.bandeng.wechat.AccountMenu;
import org.bandeng.wechat.AccountQueries;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.bandeng.wechat.MessageTemplates;
import org.bandeng.wechat.PlaceQrCodes;
import org.bandeng.wechat.WeChatAccount;
import org.bandeng.wechat.rights.AccountRight;
import org.bandeng.wechat.rights.AccountRights;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds out how far the official account is set up. It asks WeChat each time. */
@Component
@RequiredArgsConstructor
public class AccountSteps {

    /** The notice that the guide sends to the administrator. */
    public static final String TEST_MESSAGE = "test-message";

    private static final String ACCOUNT = "/inbox/setup/account";
    private static final String ADDRESS = "/inbox/setup/address";

    /** One notice each for residents, for staff and for danger. The other templates belong to features that an office may not use. */
    private static final List<String> NEEDED = List.of("accepted", "work-offered", NoticeTemplates.URGENT);

    private final Settings settings;
    private final PublicAddress address;
    private final AccountQueries queries;
    private final AccountRights rights;
    private final ApiCircuitBreaker circuitBreaker;
    private final AccountMenu menu;
    private final MessageTemplates templates;
    private final PlaceQrCodes doorCodes;
    private final PlaceRepository places;
    private final StaffRepository staff;
    private final Transcript transcript;
    private final NoticeHistory noticeHistory;
    private final Times times;

    /** Returns the steps up to a working account. */
    public Mono<List<Step>> connection(SandboxData leftovers) {
        boolean unclean = !settings.isSandbox() && leftovers.isPresent();
        return Flux.mergeSequential(
                        Flux.just(
                                address(),
                                Step.of("account", !settings.isSandbox(), settings.get(WeChatAccount.APP_ID), ACCOUNT)),
                        unclean
                                ? Mono.just(Step.of("leftovers", false, "", "/inbox/setup/sandbox"))
                                : Mono.<Step>empty(),
                        api(),
                        callback(unclean && !leftovers.simulated().isEmpty()),
                        ifAllowed(AccountRight.WEB_LOGIN, "verification", Mono.fromSupplier(this::verification)),
                        ifAllowed(AccountRight.TEMPLATES, "templates", Mono.fromSupplier(this::templates)),
                        ifAllowed(AccountRight.MENU, "menu", menu()))
                .collectList();
    }

    /** Returns the steps that need places and people too. */
    public Mono<List<Step>> trial() {
        Mono<Step> test = lastTest()
                .map(sent -> Step.of("test", sent.status().equals("sent"), times.show(sent.at()), "/inbox/setup/test"))
                .defaultIfEmpty(Step.of("test", false, "", "/inbox/setup/test"));
        Mono<Step> codes = rights.allows(AccountRight.QR_CODES)
                ? doorCodes()
                : Mono.just(Step.of("qr", true, "", "/inbox/qr").settledBy("denied"));
        return codes.zipWith(test, List::of);
    }

    /** Returns what became of the last test message to a colleague; empty if there was none. */
    public Mono<NoticeHistory.NoticeDelivery> lastTest() {
        return staff.findOfficeStaffWithWeChat()
                .mapNotNull(StaffMember::weChat)
                .collectList()
                .flatMap(linked -> noticeHistory.lastDelivery(TEST_MESSAGE, linked));
    }

    /** Nobody is asked to set up what their kind of account cannot have. */
    private Mono<Step> ifAllowed(AccountRight right, String name, Mono<Step> step) {
        return rights.allows(right)
                ? step
                : Mono.just(Step.of(name, true, "", ACCOUNT + "#rights").settledBy("denied"));
    }

    /** Phones cannot reach localhost. */
    private Step address() {
        String found = address.get().orElse("");
        boolean here = found.contains("//localhost") || found.contains("//127.");
        Step step = Step.of("address", !found.isEmpty(), found, ADDRESS);
        return here ? step.blockedBy("local") : step;
    }

    private Step verification() {
        String name = VerificationFile.stored(settings, VerificationFile.WECHAT)
                .map(VerificationFile::name)
                .orElse("");
        return Step.of("verification", !name.isEmpty(), name, ADDRESS + "#verification");
    }

    private Mono<Step> api() {
        return queries.check()
                .map(refusal -> Step.of("api", false, refusal.detail(), ACCOUNT).blockedBy(refusal.reason()))
                .switchIfEmpty(circuitBreaker
                        .problems()
                        .map(problems -> Step.of("api", problems.isEmpty(), "", "/inbox/wechat")));
    }

    /** While the sandbox's messages are there, the last message proves nothing. */
    private Mono<Step> callback(boolean maybeSimulated) {
        return transcript
                .lastInboundAt()
                .map(times::show)
                .defaultIfEmpty("")
                .map(heard -> Step.of("callback", !heard.isEmpty(), heard, ACCOUNT + "#push"))
                .map(step -> maybeSimulated ? step.blockedBy("simulated") : step);
    }

    private Step templates() {
        boolean all =
                NEEDED.stream().noneMatch(notice -> templates.routesFor(notice).isEmpty());
        return Step.of("templates", all, "", "/inbox/setup/templates");
    }

    private Mono<Step> menu() {
        return Mono.defer(menu::isPublished)
                .onErrorReturn(false)
                .map(same -> Step.of("menu", same, "", "/inbox/wechat"));
    }

    private Mono<Step> doorCodes() {
        return places.directory().map(PlaceQrCodes::placesIn).zipWith(doorCodes.all(), (doors, codes) -> {
            long missing =
                    doors.stream().filter(door -> !codes.containsKey(door.id())).count();
            Step step = Step.of("qr", missing == 0, missing, "/inbox/qr");
            return doors.isEmpty() ? step.blockedBy("no-places") : step;
        });
    }
}
