package org.bandeng.ops.web;

import java.util.List;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.CommunityProperties;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.Transcript;
import org.bandeng.conversation.release.PublishedDialogs;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.routing.Routing;
import org.bandeng.ui.Times;
import org.bandeng.web.FirstAccount;
import org.bandeng.web.PublicAddress;
import org.bandeng.web.StaffUser;
import org.bandeng.wechat.AccountMenu;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.bandeng.wechat.MessageTemplates;
import org.bandeng.wechat.WeChatProperties;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Shows the setup checklist (开张清单) that an administrator completes before residents arrive. The checks run when the page is
 * opened.
 */
@Controller
@RequiredArgsConstructor
class SetupController {

    private final AccountMenu menu;
    private final MessageTemplates templates;
    private final ApiCircuitBreaker circuitBreaker;
    private final WeChatProperties account;
    private final PublicAddress address;
    private final PlaceRepository places;
    private final AreaRoleRepository areaRoles;
    private final StaffRepository staff;
    private final FirstAccount firstAccount;
    private final PublishedDialogs dialogs;
    private final CommunityProperties community;
    private final Transcript transcript;
    private final Times times;

    /**
     * A checklist item.
     *
     * @param name the name in message keys
     * @param done whether the item is complete
     * @param found the detected value, for display; may be empty
     * @param link the page for setting it up; empty if it is an application setting
     */
    record Check(String name, boolean done, String found, String link) {

        private static final Set<String> WITH_WECHAT = Set.of("api", "callback", "menu", "templates");

        /** Returns whether the check involves WeChat: the real platform if configured, otherwise the sandbox's simulation. */
        public boolean isWithWeChat() {
            return WITH_WECHAT.contains(name);
        }
    }

    @GetMapping("/inbox/setup")
    Mono<String> page(@AuthenticationPrincipal StaffUser user, Model model) {
        return checks(user, model).thenReturn("inbox/setup");
    }

    /** Renders the checklist fragment. */
    @GetMapping("/inbox/setup/checks")
    Mono<String> checks(@AuthenticationPrincipal StaffUser user, Model model) {
        return checks(user).map(checks -> {
            model.addAttribute("sandbox", account.appId().isBlank())
                    .addAttribute("checks", checks)
                    .addAttribute(
                            "left",
                            checks.stream().filter(check -> !check.done()).count());
            return "inbox/setup :: checks";
        });
    }

    /** Renders the checklist's entry in the settings. It is empty when setup is complete. */
    @GetMapping("/inbox/setup/entry")
    Mono<String> entry(@AuthenticationPrincipal StaffUser user, Model model) {
        return checks(user, model).thenReturn("inbox/parts :: setup-entry");
    }

    private Mono<List<Check>> checks(StaffUser user) {
        Mono<String> published = menu.isPublished()
                .map(same -> same ? "yes" : "no")
                .onErrorReturn("unknown")
                .cache();
        return Flux.concat(
                        Flux.just(
                                new Check("password", firstAccount.password().isEmpty(), "", "/inbox/account"),
                                new Check("second-factor", user.hasSecondFactor(), "", "/inbox/account/second-factor"),
                                new Check(
                                        "name",
                                        !CommunityProperties.UNNAMED.equals(community.name()),
                                        community.name(),
                                        ""),
                                new Check("account", !account.appId().isBlank(), account.appId(), ""),
                                address()),
                        published.zipWith(
                                circuitBreaker.problems(),
                                (state, problems) -> new Check(
                                        "api", !state.equals("unknown") && problems.isEmpty(), "", "/inbox/wechat")),
                        transcript
                                .lastInboundAt()
                                .map(times::show)
                                .defaultIfEmpty("")
                                .map(heard -> new Check("callback", !heard.isEmpty(), heard, "")),
                        published.map(state -> new Check("menu", state.equals("yes"), "", "/inbox/wechat")),
                        Mono.just(templates.usable().size())
                                .map(count ->
                                        new Check("templates", count > 0, String.valueOf(count), "/inbox/wechat")),
                        places.directory().map(SetupController::directory),
                        places.directory().zipWith(areaRoles.assignments(), this::stewards),
                        areaRoles
                                .assignments()
                                .zipWith(staff.findActive().collectList(), SetupController::checkWeChatLinks),
                        staff.withAccounts()
                                .count()
                                .map(count -> new Check("staff", count > 1, String.valueOf(count), "/inbox/staff")),
                        Mono.just(new Check("dialogs", dialogs.refused() == null, "", "/inbox/dialogs")))
                .collectList();
    }

    /** Checks the public URL. Phones cannot reach localhost. */
    private Check address() {
        String found = address.get().orElse("");
        boolean here = found.contains("//localhost") || found.contains("//127.");
        return new Check("address", !found.isEmpty() && !here, found, "");
    }

    private static Check directory(PlaceDirectory directory) {
        int units = directory.ofKind(Place.Kind.UNIT).size();
        return new Check("directory", units > 0, String.valueOf(units), "/inbox/directory");
    }

    /** Counts role holders who have not linked their WeChat. They cannot be offered tickets there. */
    private static Check checkWeChatLinks(RoleAssignments roleAssignments, List<StaffMember> present) {
        long without = present.stream()
                .filter(member -> member.weChat() == null
                        && !roleAssignments.of(member.id()).isEmpty())
                .count();
        return new Check("bound", without == 0, String.valueOf(without), "/inbox/staff");
    }

    private Check stewards(PlaceDirectory directory, RoleAssignments roleAssignments) {
        Routing.LevelSettings levelSettings =
                dialogs.release().config(Routing.class).levels().get(Level.BUILDING);
        String role = levelSettings == null ? "" : levelSettings.role();
        int without = role.isEmpty()
                ? 0
                : roleAssignments
                        .uncoveredPlaces(role, Place.Kind.UNIT, directory)
                        .size();
        return new Check("stewards", without == 0, String.valueOf(without), "/inbox/staff");
    }
}
