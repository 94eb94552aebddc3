package org.bandeng.inbox.account.web;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.dialog.Script;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ui.Times;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

/** Shows the audit log: logins, reads and exports of personal data, and configuration changes. */
@Controller
@RequiredArgsConstructor
class AuditController {

    private static final int ROWS = 100;

    private final AuditLog audit;
    private final StaffRepository staff;
    private final MessageSource messages;
    private final PublishedDialogs dialogs;
    private final Times times;

    /** An entry formatted for display. */
    record Row(AuditLog.Entry entry, String who, String time, String about, String detail) {}

    @GetMapping("/inbox/audit")
    Mono<String> page(
            @RequestParam(defaultValue = "0") long person,
            @RequestParam(defaultValue = "") String action,
            @RequestParam(defaultValue = "0") long before,
            Locale language,
            Model model) {
        return audit.latest(person, AuditLog.action(action), before, ROWS)
                .collectList()
                .zipWith(
                        staff.all().collectMap(StaffMember::id, StaffMember::name, LinkedHashMap::new),
                        (entries, people) -> {
                            model.addAttribute("chosen", person == 0 ? Mono.empty() : staff.find(new StaffId(person)));
                            model.addAttribute("actions", AuditLog.Action.values());
                            model.addAttribute("person", person);
                            model.addAttribute("action", action);
                            model.addAttribute(
                                    "rows",
                                    entries.stream()
                                            .map(entry -> row(entry, people, language))
                                            .toList());
                            model.addAttribute(
                                    "next",
                                    entries.size() < ROWS
                                            ? 0
                                            : entries.get(ROWS - 1).id());
                            return "inbox/audit";
                        });
    }

    private Optional<String> scriptTitle(AuditLog.Entry entry) {
        return dialogs.scripts().all().stream()
                .filter(script -> entry.action() == AuditLog.Action.DIALOGS
                        && entry.subject().startsWith(script.name() + "."))
                .map(Script::title)
                .findFirst();
    }

    private Row row(AuditLog.Entry entry, Map<StaffId, String> names, Locale language) {
        String who = entry.staff() == null ? "" : names.getOrDefault(entry.staff(), "");
        AuditWording words = new AuditWording(messages, language, names);
        return new Row(
                entry,
                who,
                times.show(entry.at()),
                scriptTitle(entry).orElseGet(() -> words.subject(entry.action(), entry.subject())),
                words.detail(entry.action(), entry.detail()));
    }
}
