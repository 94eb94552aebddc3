package org.bandeng.setup.web;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.Organisations;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.data.Settings;
import org.bandeng.notification.AccountChannels;
import org.bandeng.notification.Channel;
import org.bandeng.setup.TemplateGroup;
import org.bandeng.wechat.MessageTemplates;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;
import reactor.core.publisher.Mono;

/** Lets the inbox say what is left to set up. */
@ControllerAdvice
@RequiredArgsConstructor
class InboxHintsAdvice {

    private final List<TemplateGroup> shipped = TemplateGroup.shipped();
    private final MessageTemplates templates;
    private final AccountChannels account;
    private final Settings settings;
    private final OfficeSettings office;
    private final OrganisationRepository organisations;
    private final StaffRepository staff;

    /**
     * What is left to do on the page of organisations.
     *
     * @param withoutEmployer how many accounts read complaints about a company, although they may be its own
     */
    record OrganisationHints(long unchecked, long withoutEmployer) {}

    /** Any page may say what is different in a sandbox. */
    @ModelAttribute("sandbox")
    boolean sandbox() {
        return settings.isSandbox();
    }

    @ModelAttribute("sampleMonth")
    boolean sampleMonth() {
        return office.hasSampleMonth();
    }

    @ModelAttribute("sampleOffered")
    boolean sampleOffered() {
        return settings.isSandbox()
                && !office.hasSampleMonth()
                && settings.get(OfficeSettings.DEMO_SETTLED).isEmpty();
    }

    @ModelAttribute
    void organisationHints(ServerHttpRequest request, Model model) {
        if (request.getPath().value().equals("/inbox")) {
            model.addAttribute("organisationHints", organisations.current().flatMap(this::hints));
        }
    }

    private Mono<OrganisationHints> hints(Organisations all) {
        long unchecked = all.all().stream().filter(each -> !each.checked()).count();
        boolean hasCompany = all.all().stream().anyMatch(all::isSeparateCompany);
        return staff.withAccounts()
                .filter(member -> hasCompany && member.role() != StaffMember.Role.ADMIN)
                .filter(member -> all.employerOf(member.id()).isEmpty())
                .count()
                .map(accounts -> new OrganisationHints(unchecked, accounts));
    }

    /** Returns the templates that the account could use but lacks, such as those that an update has added. */
    @ModelAttribute("missingTemplates")
    List<String> missingTemplates(ServerHttpRequest request) {
        if (!request.getPath().value().equals("/inbox") || !account.offers(Channel.TEMPLATE)) {
            return List.of();
        }
        return shipped.stream()
                .filter(group -> group.channel() == Channel.TEMPLATE)
                .filter(group -> group.lacksRouteIn(templates))
                .map(TemplateGroup::name)
                .toList();
    }
}
