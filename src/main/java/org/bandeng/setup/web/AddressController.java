package org.bandeng.setup.web;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.account.web.Uploads;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.data.ValidationException;
import org.bandeng.setup.VerificationFile;
import org.bandeng.ui.Form;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Sets the public address, and serves the file with which WeChat verifies it. */
@Controller
@RequiredArgsConstructor
class AddressController {

    private static final String PAGE = "/inbox/setup/address";
    private static final String WECOM_PAGE = "/inbox/setup/wecom";
    private static final int LARGEST_FILE = 1024;

    /** People also paste the address of the webhook or of this page. Pages are served from the root, so any other path is refused. */
    private static final Pattern ADDRESS = Pattern.compile(
            "(https?://[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?(?::[0-9]{1,5})?)(?:/|/wechat|/login|/inbox(?:/.*)?)?");

    private final StoredSettings settings;

    @GetMapping(PAGE)
    String page(Model model) {
        model.addAttribute("address", settings.get(PublicAddress.SETTING))
                .addAttribute("settings", settings)
                .addAttribute(
                        "file",
                        VerificationFile.stored(settings, VerificationFile.WECHAT)
                                .map(VerificationFile::name)
                                .orElse(""));
        return "setup/address";
    }

    @PostMapping(PAGE)
    Mono<String> save(Form form, ServerWebExchange exchange) {
        ValidationException.require(!settings.isFromEnvironment(PublicAddress.SETTING), "from-environment", "address");
        Matcher address = ADDRESS.matcher(form.text("address", 200).toLowerCase(Locale.ROOT));
        ValidationException.require(address.matches(), "public-address", "address");
        AuditLog.setDetail(exchange, settings.get(PublicAddress.SETTING) + " → " + address.group(1));
        return settings.save(Map.of(PublicAddress.SETTING, address.group(1)))
                .thenReturn("redirect:" + PAGE + "?said=saved");
    }

    @PostMapping({PAGE + "/verification", WECOM_PAGE + "/verification"})
    Mono<String> saveFile(Form form, ServerWebExchange exchange) {
        return exchange.getMultipartData()
                .mapNotNull(parts -> parts.getFirst("file") instanceof FilePart file ? Uploads.chosen(file) : null)
                .flatMap(file -> Uploads.read(file, LARGEST_FILE)
                        .map(bytes ->
                                VerificationFile.uploaded(file.filename(), new String(bytes, StandardCharsets.UTF_8))))
                .onErrorMap(
                        DataBufferLimitException.class, large -> new ValidationException("verification-file", "file"))
                .switchIfEmpty(Mono.fromSupplier(() -> VerificationFile.pasted(form.value("code"))))
                .doOnNext(file -> AuditLog.setDetail(exchange, file.name()))
                .delayUntil(file -> settings.save(file.asSettings()))
                .map(file -> file.name().startsWith(VerificationFile.WECOM) ? WECOM_PAGE : PAGE)
                .map(page -> "redirect:" + page + "?said=saved");
    }

    @GetMapping("/MP_verify_{code}.txt")
    ResponseEntity<String> file(@PathVariable String code) {
        return serve(VerificationFile.WECHAT, code);
    }

    @GetMapping("/WW_verify_{code}.txt")
    ResponseEntity<String> weComFile(@PathVariable String code) {
        return serve(VerificationFile.WECOM, code);
    }

    private ResponseEntity<String> serve(String prefix, String code) {
        return VerificationFile.stored(settings, prefix)
                .filter(file -> file.name().equals(prefix + code + ".txt"))
                .map(file ->
                        ResponseEntity.ok().contentType(MediaType.TEXT_PLAIN).body(file.content()))
                .orElseGet(() -> ResponseEntity.notFound().build());
    }
}
