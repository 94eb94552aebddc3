package org.bandeng.studio.web;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.conversation.correction.CorrectionRepository;
import org.bandeng.conversation.history.DialogHistory;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.EngineResult;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Question;
import org.bandeng.dialog.Script;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.Understanding;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.studio.StoryRecorder;
import org.bandeng.wechat.SandboxMode;
import org.springframework.context.annotation.Conditional;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.CookieValue;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serves the phone simulator's debug view: the dialog stack, the filled slots, and how the last message was interpreted and
 * why.
 */
@Controller
@Conditional(SandboxMode.class)
@RequiredArgsConstructor
class SimulatorTraceController {

    private static final String COOKIE = "bandeng-phone";
    /** Words that fit no category give each the same small share. */
    private static final double LEAST_SHOWN = 0.1;

    private static final int MAX_CATEGORIES = 3;

    private final DialogHistory dialogHistory;
    private final CorrectionRepository interpretations;
    private final PublishedDialogs dialogs;
    private final PlaceRepository places;
    private final JsonMapper json;
    private final Clock clock;

    /** A filled slot. */
    record Slot(String name, String label, String value, String text) {}

    /** A script on the dialog stack. */
    record FrameView(String title, String name, String step, String file, int line, List<Slot> slots) {}

    /** A possible interpretation of the last message. */
    record Meaning(String kind, String meaning, long percent) {}

    @GetMapping("/simulator/trace")
    Mono<String> trace(@CookieValue(name = COOKIE, defaultValue = "") String openId, Model model) {
        return dialogHistory
                .lastConversationOf(openId)
                .collectList()
                .zipWith(places.directory(), (turns, directory) -> {
                    DialogHistory.Turn last = turns.isEmpty() ? null : turns.get(turns.size() - 1);
                    ConversationState state = last == null ? ConversationState.EMPTY : last.state();
                    List<FrameView> stack = new ArrayList<>();
                    state.stack().forEach(each -> stack.add(0, frameView(each)));
                    model.addAttribute("stack", stack);
                    model.addAttribute(
                            "queued",
                            state.queued().stream().map(Input.Words::text).toList());
                    model.addAttribute(
                            "paused",
                            state.paused().stream()
                                    .map(each -> titleOf(each.dialog()))
                                    .toList());
                    model.addAttribute(
                            "notes",
                            last == null
                                    ? List.of()
                                    : List.of(json.readValue(last.trace(), EngineResult.Note[].class)));
                    model.addAttribute("meanings", last == null ? List.of() : meanings(last, directory));
                    model.addAttribute("turns", turns.size());
                    return "studio/trace";
                })
                .delayUntil(view -> interpretations.lastMessageOf(openId).doOnNext(last -> show(last, model)));
    }

    /** If no script has run for the last message, the notes and meanings are those of an earlier one. */
    private static void show(CorrectionRepository.LastMessage last, Model model) {
        last.rules().ifPresent(rules -> model.addAttribute("rules", rules));
        if (!last.scripted()) {
            model.addAttribute("notes", List.of()).addAttribute("meanings", List.of());
        }
    }

    private List<Meaning> meanings(DialogHistory.Turn turn, PlaceDirectory directory) {
        String words = turn.played().message();
        if (words.isBlank()) {
            return List.of();
        }
        Understanding understanding = dialogs.release().understanding();
        Analysis analysis = understanding.understand(words, directory, null, LocalDateTime.now(clock));
        List<Meaning> meanings = new ArrayList<>();
        analysis.guesses().stream()
                .limit(MAX_CATEGORIES)
                .filter(guess -> guess.probability() >= LEAST_SHOWN)
                .map(guess -> meaning("说的是", titleOf(guess.category()), guess.probability()))
                .forEach(meanings::add);
        meanings.add(meaning("危险", analysis.alarm(), analysis.alarmProbability()));
        return meanings;
    }

    private static Meaning meaning(String kind, String meaning, double probability) {
        return new Meaning(kind, meaning, Math.round(probability * 100));
    }

    private FrameView frameView(DialogFrame state) {
        Script script = dialogs.scripts().named(state.dialog()).orElse(null);
        if (script == null) {
            return new FrameView(state.dialog(), state.dialog(), "", "", 0, List.of());
        }
        List<Slot> slots = state.answers().entrySet().stream()
                .filter(each -> !each.getKey().startsWith("#"))
                .map(each -> slot(each.getKey(), each.getValue(), script))
                .toList();
        int line = state.at() < script.lines().size()
                ? script.lines().get(state.at()).line()
                : 0;
        return new FrameView(
                script.title(),
                script.name(),
                script.nameOf(state.at()),
                script.head().file(),
                line,
                slots);
    }

    private static Slot slot(String name, Answer answer, Script script) {
        String label = script.question(name).map(Question::label).orElse("");
        return new Slot(name, label, answer.value(), answer.text());
    }

    private String titleOf(String dialog) {
        return dialogs.scripts().named(dialog).map(Script::title).orElse(dialog);
    }

    /** Downloads the simulated phone's conversation as a story, to be saved beside its script. */
    @GetMapping("/simulator/story")
    Mono<ResponseEntity<byte[]>> story(@CookieValue(name = COOKIE, defaultValue = "") String openId) {
        return dialogHistory
                .lastConversationOf(openId)
                .collectList()
                .filter(turns -> !turns.isEmpty())
                .zipWith(
                        places.directory(),
                        (turns, directory) -> StoryRecorder.record(turns, dialogs.release(), directory))
                .map(recorded -> ResponseEntity.ok()
                        .contentType(new MediaType("application", "yaml", StandardCharsets.UTF_8))
                        .header(
                                "Content-Disposition",
                                "attachment; filename=\"%s.test.yaml\"".formatted(recorded.dialog()))
                        .body(recorded.yaml().getBytes(StandardCharsets.UTF_8)))
                .defaultIfEmpty(ResponseEntity.notFound().build());
    }
}
