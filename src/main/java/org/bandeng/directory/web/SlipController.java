package org.bandeng.directory.web;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.chinese.NaturalOrder;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.LinkRule;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffLinks;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.WorkAreas;
import org.bandeng.ui.Form;
import org.bandeng.ui.QrPicture;
import org.bandeng.ui.Times;
import org.bandeng.wechat.TemporaryQrCodes;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Issues the codes with which colleagues link their WeChat: one on the screen, or many on slips. */
@Controller
@RequiredArgsConstructor
class SlipController {

    private final StaffRepository staff;
    private final StaffLinks links;
    private final LinkCodes codes;
    private final TemporaryQrCodes qrCodes;
    private final StaffController list;
    private final AuditLog audit;
    private final Times times;

    /**
     * What one colleague is handed.
     *
     * @param area empty if they have none
     * @param picture null if WeChat has made no QR code
     */
    record Slip(
            String name,
            String titles,
            String area,
            String code,
            @Nullable QrPicture picture) {}

    /** Replaces a colleague's codes, and shows the new one once. */
    @PostMapping("/inbox/staff/{id}/invitation")
    Mono<String> invite(@PathVariable long id, Form form, ServerWebExchange exchange, Model model) {
        return staff.find(new StaffId(id))
                .zipWhen(member -> links.ruleFor(form.user().id()).flatMap(rule -> codes.replace(member, rule)))
                .switchIfEmpty(Mono.defer(() -> audit.recordAccessDenied(exchange))
                        .then(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND))))
                .flatMap(issued -> {
                    model.addAttribute("invited", issued.getT1().name()).addAttribute("code", issued.getT2());
                    return list.fill(issued.getT1().name(), model);
                })
                .thenReturn(StaffController.VIEW);
    }

    /** Issues a code for everybody in the list who has not linked their WeChat, on one sheet to print and cut. */
    @PostMapping("/inbox/staff/invitations")
    Mono<String> print(Form form, Model model) {
        StaffFilter filter = new StaffFilter(form.optional("text", 100), form.number("place"));
        model.addAttribute("until", times.show(times.now().plus(LinkCodes.VALIDITY)))
                .addAttribute("filter", filter);
        return links.ruleFor(form.user().id())
                .doOnNext(rule ->
                        model.addAttribute("estate", filter.estate(rule.areas().directory())))
                .flatMap(rule -> staff.findActive()
                        .filter(rule::isUnlinked)
                        .collectList()
                        .flatMap(unlinked -> slips(filter.apply(unlinked, rule), rule)))
                .doOnNext(slips -> model.addAttribute("invitations", slips)
                        .addAttribute(
                                "lacksPictures",
                                qrCodes.areOffered() && slips.stream().anyMatch(slip -> slip.picture == null)))
                .thenReturn("inbox/invitations");
    }

    private Mono<List<Slip>> slips(List<StaffMember> colleagues, LinkRule rule) {
        return codes.issueFurther(colleagues, rule)
                .flatMap(issued -> qrCodes.createAll(
                                issued.values().stream().map(LinkCodes::sceneOf).toList(), LinkCodes.VALIDITY)
                        // Drawing a town's codes would hold up the thread that serves other requests.
                        .publishOn(Schedulers.boundedElastic())
                        .map(urls -> colleagues.stream()
                                .filter(member -> issued.containsKey(member.id()))
                                .map(member -> slip(member, issued.getOrDefault(member.id(), ""), urls, rule.areas()))
                                .sorted(Comparator.comparing(Slip::area, NaturalOrder::compare))
                                .toList()));
    }

    private static Slip slip(StaffMember member, String code, Map<String, String> urls, WorkAreas areas) {
        String url = urls.get(LinkCodes.sceneOf(code));
        return new Slip(
                member.name(),
                areas.roles().titlesHeldBy(member.id()),
                areas.names().of(areas.placesOf(member.id())),
                code,
                url == null || url.isEmpty() ? null : QrPicture.of(url));
    }
}
