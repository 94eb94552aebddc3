package org.bandeng.setup.settings.web;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.data.ValidationException;
import org.bandeng.data.outside.ConfigurableService;
import org.bandeng.data.outside.DailyBudget;
import org.bandeng.data.outside.OutsideService;
import org.bandeng.data.outside.ServiceCalls;
import org.bandeng.data.outside.ServiceConnection;
import org.bandeng.data.outside.ServiceDay;
import org.bandeng.ui.Form;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Sets up the outside services, shows whether they work and what they use, and tests one on request. */
@Controller
@RequiredArgsConstructor
class ServicesController {

    private static final int SHOWN_DAYS = 14;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("MM-dd HH:mm");

    private final List<ConfigurableService> services;
    private final StoredSettings settings;
    private final ServiceCalls calls;
    private final Clock clock;

    /**
     * A service's part of the page.
     *
     * @param state the end of a message key
     * @param lastError with its time; empty if there was none
     * @param presets none if the service is set on the server
     */
    record Section(
            String name,
            String state,
            String description,
            DailyBudget budget,
            String lastError,
            List<ServiceDay> days,
            List<ServiceConnection> presets,
            ServiceConnection entered) {}

    @GetMapping("/inbox/services")
    Mono<String> page(Model model) {
        return Flux.fromIterable(services)
                .sort(Comparator.comparing(OutsideService::name))
                .concatMap(
                        service -> calls.days(service, SHOWN_DAYS).collectList().map(days -> section(service, days)))
                .collectList()
                .doOnNext(sections -> model.addAttribute("sections", sections))
                .thenReturn("outside/services");
    }

    @PostMapping("/inbox/services/{name}/test")
    Mono<String> test(@PathVariable String name, Model model) {
        return Flux.fromIterable(services)
                .filter(service -> service.name().equals(name) && service.isConfigured())
                .next()
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)))
                .flatMap(service -> service.test().elapsed())
                .doOnNext(timed -> model.addAttribute("tested", name)
                        .addAttribute("millis", timed.getT1())
                        .addAttribute("problem", timed.getT2().problem()))
                .then(Mono.defer(() -> page(model)));
    }

    /** Without a provider, it switches the service off and forgets its key. */
    @PostMapping("/inbox/services/{name}")
    Mono<String> save(@PathVariable String name, Form form, ServerWebExchange exchange) {
        ConfigurableService service = services.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
        ValidationException.require(!service.isSetOnServer(), "from-environment", "");
        String value = form.has("provider")
                ? read(form).replacing(entered(service), service.presets()).toJson()
                : "";
        AuditLog.setDetail(exchange, name + " " + form.value("provider"));
        return settings.save(Map.of(service.setting(), value))
                .thenReturn("redirect:/inbox/services?saved=" + name + "#" + name);
    }

    /** Providers' examples show the address with the route, so people paste that too. */
    private static ServiceConnection read(Form form) {
        return new ServiceConnection(
                form.value("provider"),
                form.optional("url", 300).replaceFirst("/(?:chat/completions|audio/transcriptions)?$", ""),
                form.optional("model", 100),
                form.optional("password", 2_000),
                form.has("always"),
                form.has("converse"));
    }

    private ServiceConnection entered(ConfigurableService service) {
        return ServiceConnection.parse(settings.get(service.setting()));
    }

    private Section section(ConfigurableService service, List<ServiceDay> days) {
        String lastError = days.stream()
                .filter(day -> day.lastErrorAt() != null)
                .findFirst()
                .map(day -> show(Objects.requireNonNull(day.lastErrorAt())) + " " + day.lastError())
                .orElse("");
        return new Section(
                service.name(),
                state(service, days),
                service.description(),
                service.budget(),
                lastError,
                days,
                service.isSetOnServer() ? List.of() : service.presets(),
                entered(service));
    }

    private String show(Instant time) {
        return TIME.format(time.atZone(clock.getZone()));
    }

    private String state(OutsideService service, List<ServiceDay> days) {
        if (!service.isConfigured()) {
            return "off";
        }
        if (days.isEmpty()) {
            return "unused";
        }
        ServiceDay last = days.get(0);
        if (last.day().equals(LocalDate.now(clock)) && service.budget().isUsedUpBy(last)) {
            return "spent";
        }
        return last.endsWithFailure() ? "failing" : "working";
    }
}
