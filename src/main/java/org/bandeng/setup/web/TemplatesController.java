package org.bandeng.setup.web;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.ValidationException;
import org.bandeng.dialog.Template;
import org.bandeng.notification.Channel;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.setup.TemplateGroup;
import org.bandeng.setup.TemplateGroup.Filling;
import org.bandeng.ui.Form;
import org.bandeng.wechat.AccountQueries;
import org.bandeng.wechat.AccountQueries.AccountTemplate;
import org.bandeng.wechat.MessageTemplates;
import org.bandeng.wechat.TemplateField.Kind;
import org.bandeng.wechat.rights.AccountRights;
import org.bandeng.yaml.ProblemsException;
import org.springframework.context.MessageSource;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lets an administrator choose templates from the account's own list, and publishes the choice in {@code templates.yaml}. */
@Controller
@RequestMapping(TemplatesController.PAGE)
@RequiredArgsConstructor
@Slf4j
class TemplatesController {

    static final String PAGE = "/inbox/setup/templates";

    private final AccountQueries queries;
    private final AccountRights rights;
    private final MessageTemplates templates;
    private final DialogPublisher publisher;
    private final MessageSource messages;

    /**
     * A group with the templates that it can have.
     *
     * @param id the template that it has; empty if there is none
     * @param title that template's title; empty if the account does not list it
     */
    record Row(TemplateGroup group, String id, String title, List<AccountTemplate> offered) {}

    /**
     * A field of the chosen template.
     *
     * @param sources the description of each source that fits, by source
     */
    record Field(String caption, String type, Filling filling, Map<String, String> sources) {}

    @GetMapping
    Mono<String> page(Model model) {
        return Flux.just(Channel.TEMPLATE, Channel.SUBSCRIBE)
                .flatMap(channel -> offered(channel, model).map(offered -> Map.entry(channel, offered)))
                .collectMap(Map.Entry::getKey, Map.Entry::getValue)
                .doOnNext(offered -> model.addAttribute(
                        "rows",
                        TemplateGroup.shipped().stream()
                                .filter(group -> rights.offers(group.channel()))
                                .map(group -> row(group, offered.getOrDefault(group.channel(), List.of())))
                                .toList()))
                .thenReturn("setup/templates");
    }

    private Mono<List<AccountTemplate>> offered(Channel channel, Model model) {
        return queries.templates(channel).collectList().onErrorResume(problem -> {
            log.warn("The account's templates could not be listed", problem);
            model.addAttribute("unlisted", true);
            return Mono.just(List.of());
        });
    }

    private Row row(TemplateGroup group, List<AccountTemplate> offered) {
        String id = group.idIn(templates.usable()).orElse("");
        String title = offered.stream()
                .filter(each -> each.id().equals(id))
                .map(AccountTemplate::title)
                .findFirst()
                .orElse("");
        return new Row(group, id, title, offered);
    }

    /** Shows the fields of a template. WeChat's list is said to lack some templates, so their content can be pasted too. */
    @PostMapping("/{name}/fields")
    Mono<String> fields(@PathVariable String name, Form form, Locale language, Model model) {
        TemplateGroup group = named(name);
        String id = form.text("id", 100);
        return (form.has("content")
                        ? Mono.just(AccountTemplate.of(id, id, form.text("content", 2000)))
                        : offered(group.channel(), model)
                                .flatMapIterable(all -> all)
                                .filter(each -> each.id().equals(id))
                                .next())
                .switchIfEmpty(ValidationException.error("template-id"))
                .map(template ->
                        show(group, template, group.suggest(kinds(template), template.fields()), language, model));
    }

    private static Map<String, Kind> kinds(AccountTemplate template) {
        ValidationException.require(!template.fields().isEmpty(), "template-field", "");
        Map<String, Kind> kinds = new LinkedHashMap<>();
        template.fields()
                .keySet()
                .forEach(key -> kinds.put(
                        key, Kind.ofKey(key).orElseThrow(() -> new ValidationException("template-field", ""))));
        return kinds;
    }

    @PostMapping("/{name}")
    Mono<String> save(@PathVariable String name, Form form, Locale language, Model model) {
        TemplateGroup group = named(name);
        AccountTemplate template =
                AccountTemplate.of(form.text("id", 100), form.optional("title", 100), form.text("content", 2000));
        List<Filling> fillings = kinds(template).keySet().stream()
                .map(key -> new Filling(key, form.value("source-" + key), form.value("text-" + key)))
                .toList();
        // The page for residents' consent offers only the subscription templates that the last check has seen.
        Mono<?> refresh = group.channel() == Channel.SUBSCRIBE ? rights.check().onErrorComplete() : Mono.empty();
        return publish(file -> group.writeInto(file, template.id(), fillings), form)
                .delayUntil(page -> refresh)
                .onErrorResume(ValidationException.class, invalid -> {
                    model.addAttribute("problem", invalid.code()).addAttribute("wrong", invalid.field());
                    return Mono.just(show(group, template, fillings, language, model));
                });
    }

    @PostMapping("/{name}/remove")
    Mono<String> remove(@PathVariable String name, Form form) {
        return publish(named(name)::resetIn, form);
    }

    private Mono<String> publish(UnaryOperator<String> change, Form form) {
        return publisher
                .publish(MessageTemplates.FILE, change, form.user().id(), "")
                .thenReturn("redirect:" + PAGE + "?said=saved")
                .doOnError(
                        ProblemsException.class,
                        broken -> log.warn("The templates were not saved: {}", broken.getMessage()))
                .onErrorMap(ProblemsException.class, broken -> new ValidationException("template-file", ""))
                .onErrorMap(UncheckedIOException.class, locked -> new ValidationException("template-locked", ""));
    }

    private String show(
            TemplateGroup group, AccountTemplate template, List<Filling> fillings, Locale language, Model model) {
        List<Field> fields = new ArrayList<>();
        StringBuilder content = new StringBuilder();
        for (Filling filling : fillings) {
            Kind kind = Kind.ofKey(filling.key()).orElseThrow();
            String caption = template.fields().getOrDefault(filling.key(), "");
            Map<String, String> sources = new LinkedHashMap<>();
            group.sourcesFor(kind).forEach(source -> sources.put(source, describe(group.textsOf(source), language)));
            fields.add(new Field(
                    caption, kind.isListed() ? "const" : kind.name().toLowerCase(Locale.ROOT), filling, sources));
            content.append(caption + ":{{" + filling.key() + ".DATA}}\n");
        }
        model.addAttribute("group", group)
                .addAttribute("template", template)
                .addAttribute("fields", fields)
                .addAttribute("content", content);
        return "setup/template-fields";
    }

    /** Turns "{ticket.number}" into its name on the page. */
    private String describe(List<String> texts, Locale language) {
        String first = new Template(texts.get(0))
                .fill(name -> String.valueOf(messages.getMessage("setup.value." + name, null, name, language)));
        return texts.size() == 1 ? first : messages.getMessage("setup.value.varies", new Object[] {first}, language);
    }

    private static TemplateGroup named(String name) {
        return TemplateGroup.shipped().stream()
                .filter(group -> group.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }
}
