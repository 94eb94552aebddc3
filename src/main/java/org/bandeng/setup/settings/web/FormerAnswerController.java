package org.bandeng.setup.settings.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.inbox.CannedAnswerRepository;
import org.bandeng.setup.settings.SettingsForm;
import org.bandeng.setup.settings.Table;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

/** Takes the first release's forms for canned answers, which sent one answer at a time. */
@Controller
@RequiredArgsConstructor
class FormerAnswerController {

    private static final String NAME = "answers";
    private static final String PAGE = "redirect:/inbox/answers?said=saved";

    private final List<SettingsForm> forms;
    private final CannedAnswerRepository answers;

    /** Returns whether this is the old form that adds an answer. It has the address of today's form. */
    static boolean adds(String name, Form form) {
        return name.equals(NAME) && !form.has("base") && form.has("title");
    }

    Mono<String> add(Form form) {
        String title = form.value("title");
        Map<String, String> row = Map.of(
                "title", title,
                "category", form.value("category"),
                "content", form.text("content", Integer.MAX_VALUE));
        return replace(title, List.of(row), form).thenReturn(PAGE);
    }

    @PostMapping("/inbox/answers/{id:[0-9]{1,18}}/delete")
    Mono<String> delete(@PathVariable long id, Form form) {
        return answers.all()
                .filter(answer -> answer.id() == id)
                .next()
                .flatMap(answer -> replace(answer.title(), List.of(), form))
                .thenReturn(PAGE);
    }

    /** Saves through today's form, so that its checks and its history apply. */
    private Mono<Void> replace(String title, List<Map<String, String>> added, Form form) {
        SettingsForm settings = forms.stream()
                .filter(each -> each.name.equals(NAME))
                .findFirst()
                .orElseThrow();
        return settings.text().flatMap(present -> {
            Table table = settings.read(present).get(0);
            List<Map<String, String>> rows = new ArrayList<>(table.rows());
            rows.removeIf(row -> title.equals(row.get("title")));
            rows.addAll(added);
            String text = SettingsForm.dump(settings.write(List.of(new Table(NAME, table.columns(), rows, 0))));
            return settings.save(
                    DialogFiles.revision(present), text, form.user().id());
        });
    }
}
