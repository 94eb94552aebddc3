package org.bandeng.setup.web;

import java.util.List;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.data.Settings;
import org.bandeng.setup.AccountSteps;
import org.bandeng.setup.ModelStep;
import org.bandeng.setup.OfficeSteps;
import org.bandeng.setup.OperationSteps;
import org.bandeng.setup.SandboxDataRepository;
import org.bandeng.setup.Step;
import org.bandeng.setup.WeComStep;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Shows the set-up guide (开张清单). Each step is checked when the page is opened; none is ticked off by hand. */
@Controller
@RequestMapping("/inbox/setup")
@RequiredArgsConstructor
class GuideController {

    private final OfficeSteps office;
    private final AccountSteps account;
    private final OperationSteps operation;
    private final ModelStep languageModel;
    private final WeComStep weCom;
    private final SandboxDataRepository leftovers;
    private final Settings settings;

    /** The steps under one heading. */
    record Part(String name, List<Step> steps) {}

    @GetMapping
    Mono<String> page(@AuthenticationPrincipal StaffUser user, Model model) {
        return check(user, model).thenReturn("setup/guide");
    }

    @GetMapping("/checks")
    Mono<String> checks(@AuthenticationPrincipal StaffUser user, Model model) {
        return check(user, model).thenReturn("setup/guide :: checks");
    }

    /** Renders the guide's entry in the settings. It is empty when all steps are done. */
    @GetMapping("/entry")
    Mono<String> entry(@AuthenticationPrincipal StaffUser user, Model model) {
        return check(user, model).thenReturn("inbox/parts :: setup-entry");
    }

    /** Backups are set up on the server, so this page only says how. */
    @GetMapping("/backup")
    String backup(Model model) {
        model.addAttribute("step", operation.backup());
        return "setup/backup";
    }

    /** Moves the optional steps of all parts into a last one. */
    private static List<Part> requiredFirst(List<Part> parts) {
        Stream<Part> required = parts.stream()
                .map(part -> new Part(
                        part.name, part.steps.stream().filter(Step::isRequired).toList()));
        Part optional = new Part(
                "optional",
                parts.stream()
                        .flatMap(part -> part.steps.stream())
                        .filter(step -> !step.isRequired())
                        .toList());
        return Stream.concat(required.filter(part -> !part.steps.isEmpty()), Stream.of(optional))
                .toList();
    }

    private Mono<List<Part>> check(StaffUser user, Model model) {
        return leftovers
                .find()
                .flatMapMany(data -> Flux.concat(
                        Mono.just(new Part("office", office.office())),
                        account.connection(data).map(steps -> new Part("account", steps)),
                        office.directory(data.demo()).map(steps -> new Part("directory", steps)),
                        account.trial().map(steps -> new Part("trial", steps)),
                        office.safety(user)
                                .map(steps -> new Part(
                                        "operation",
                                        Stream.concat(operation.check().stream(), steps.stream())
                                                .toList())),
                        weCom.check().map(step -> new Part("wecom", List.of(languageModel.check(), step)))))
                .collectList()
                .map(GuideController::requiredFirst)
                .doOnNext(parts -> {
                    List<Step> open = parts.stream()
                            .flatMap(part -> part.steps.stream())
                            .filter(step -> step.isRequired() && !step.done())
                            .toList();
                    model.addAttribute("sandbox", settings.isSandbox())
                            .addAttribute("parts", parts)
                            .addAttribute("left", open.size())
                            .addAttribute("next", open.isEmpty() ? null : open.get(0));
                });
    }
}
