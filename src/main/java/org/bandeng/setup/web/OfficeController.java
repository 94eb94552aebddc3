package org.bandeng.setup.web;

import java.text.Normalizer;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.community.CommunityProperties;
import org.bandeng.community.settings.OfficeFacts;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.data.ValidationException;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Sets who speaks through the account, that office's name and telephone number, and confirms its hours. */
@Controller
@RequestMapping("/inbox/setup/office")
@RequiredArgsConstructor
class OfficeController {

    /** The scripts are checked for names of these lengths. */
    private static final int LONGEST_NAME = 20;

    private static final int LONGEST_OFFICE = 30;
    static final int LONGEST_PHONE = 30;

    /** One number, or several with 、 between them. */
    private static final Pattern PHONE =
            Pattern.compile("|[(+]?[0-9][0-9() -]{3,18}[0-9](?: ?[、,/] ?[(+]?[0-9][0-9() -]{3,18}[0-9])?");

    private final StoredSettings settings;
    private final OfficeSettings office;
    private final PublishedDialogs dialogs;

    @GetMapping
    String page(Model model) {
        model.addAttribute("name", CommunityProperties.UNNAMED.equals(office.name()) ? "" : office.name())
                .addAttribute("office", office.office())
                .addAttribute("phone", office.phone())
                .addAttribute("speaker", office.facts().chosenSpeaker())
                .addAttribute("speakers", OfficeFacts.SPEAKERS)
                .addAttribute("settings", settings)
                .addAttribute("hours", dialogs.release().calendar().formatWeeklyHours())
                .addAttribute("ownHours", dialogs.release().hasOwnHours(office));
        return "setup/office";
    }

    @PostMapping
    Mono<String> save(Form form, ServerWebExchange exchange) {
        Map<String, Supplier<String>> fields = Map.of(
                OfficeSettings.NAME, () -> line(form.text("name", LONGEST_NAME)),
                OfficeSettings.OFFICE, () -> line(form.text("office", LONGEST_OFFICE)),
                OfficeSettings.PHONE, () -> phone(form));
        Map<String, String> values = new TreeMap<>();
        fields.forEach((setting, field) -> {
            if (!settings.isFromEnvironment(setting)) {
                values.put(setting, field.get());
            }
        });
        if (form.has("speaker") && !settings.isFromEnvironment(OfficeFacts.SPEAKER)) {
            ValidationException.require(OfficeFacts.SPEAKERS.contains(form.value("speaker")), "invalid", "speaker");
            values.put(OfficeFacts.SPEAKER, form.value("speaker"));
        }
        DialogRelease release = dialogs.release();
        String hours = release.hasOwnHours(office) ? release.calendar().formatWeeklyHours() : "";
        Map<String, String> all = office.facts().keepingDetails(values, hours);
        AuditLog.setDetail(
                exchange,
                values.keySet().stream()
                        .map(setting -> settings.get(setting) + " → " + all.get(setting))
                        .collect(Collectors.joining("; ")));
        return settings.save(all).thenReturn("redirect:/inbox/setup/office?said=saved");
    }

    private static String line(String text) {
        return text.replace('\n', ' ');
    }

    private static String phone(Form form) {
        String phone = halfWidth(form.optional("phone", LONGEST_PHONE));
        ValidationException.require(isPhone(phone), "office-phone", "phone");
        return phone;
    }

    static String halfWidth(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC);
    }

    static boolean isPhone(String text) {
        return PHONE.matcher(text).matches() || !PhoneNumber.allIn(text).isEmpty();
    }

    @PostMapping("/hours")
    Mono<String> confirmHours(ServerWebExchange exchange) {
        AuditLog.setDetail(exchange, dialogs.release().calendar().formatWeeklyHours());
        String entered = office.facts().settingOf(office.facts().own().hours());
        return settings.save(Map.of(OfficeSettings.HOURS_CONFIRMED, "true", entered, ""))
                .thenReturn("redirect:/inbox/setup/office?said=saved");
    }
}
