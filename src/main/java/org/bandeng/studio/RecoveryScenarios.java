package org.bandeng.studio;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Question;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.slot.ChoiceSlot;
import org.bandeng.dialog.slot.NumberSlot;
import org.bandeng.interpreter.HomeAddress;
import org.bandeng.publishing.DialogRelease;

/**
 * Runs the standard recovery scenarios at every question on each script's happy path. They cover correction, cancelling a
 * nested dialog, digression and return, disambiguation, refusal, negation, the wrong input type, two answers at once, a second
 * request, going back, asking for staff, and an emergency. Script authors do not have to write them.
 */
public final class RecoveryScenarios {

    private static final LocalDateTime NOW = LocalDateTime.of(2026, 11, 24, 10, 0);
    private static final int MAX_TURNS = 15;
    private static final String PLACE = "3号楼2单元";
    private static final String OTHER_PLACE = "3号楼1单元";

    private final DialogRelease release;
    private final PlaceDirectory directory;
    private final List<Failure> failures = new ArrayList<>();
    private int played;

    public RecoveryScenarios(DialogRelease release, PlaceDirectory directory) {
        this.release = release;
        this.directory = directory;
    }

    /** A scenario that a script failed. */
    public record Failure(String file, String repair, String question, String what) {
        @Override
        public String toString() {
            return "%s: %s at \"%s\": %s".formatted(file, repair, question, what);
        }
    }

    /** Returns the number of scenarios run. */
    public int played() {
        return played;
    }

    /** Runs the scenarios on all scripts and returns the failures. */
    public List<Failure> playAll() {
        for (Script script : release.scripts().all()) {
            if (openingMessage(script).isPresent()) {
                play(script);
            }
        }
        return failures;
    }

    /** Returns a message that starts the script, or empty if there is none or the script has no questions. */
    private static Optional<String> openingMessage(Script script) {
        return script.head().starts().stream()
                .sorted()
                .findFirst()
                .or(() -> script.head().examples().stream().findFirst())
                .filter(words -> script.questions().findAny().isPresent());
    }

    private void play(Script script) {
        DialogSimulator simulator =
                new DialogSimulator(release, directory, new Coverage(), script.name(), "", Map.of(), List.of(), NOW);
        Input.Words words = simulator.reader().words(openingMessage(script).orElseThrow(), "", null);
        simulator.handle(new Input.Event("#" + script.name(), words, Map.of(), List.of()));
        for (int turn = 0; turn < MAX_TURNS && top(simulator) != null; turn++) {
            Question question = DialogEngine.pendingQuestion(release.scripts(), simulator.state())
                    .orElse(null);
            if (question == null || !String.valueOf(dialogOf(simulator)).equals(script.name())) {
                simulator.say("是");
                continue;
            }
            DialogSimulator.Snapshot before = simulator.snapshot();
            new QuestionScenarios(script, simulator, before, question).playAll();
            simulator.restore(before);
            answer(simulator, question, 0);
        }
    }

    private static @org.jspecify.annotations.Nullable DialogFrame top(DialogSimulator simulator) {
        return simulator.state().top();
    }

    private static @org.jspecify.annotations.Nullable String dialogOf(DialogSimulator simulator) {
        DialogFrame top = top(simulator);
        return top == null ? null : top.dialog();
    }

    private DialogSimulator.SimulatedTurn answer(DialogSimulator simulator, Question question, int which) {
        return question.kind().name().equals("image")
                ? simulator.handle(new Input.Picture("7"))
                : simulator.say(sampleAnswer(question, which));
    }

    /** Returns the first (0) or second (1) sample answer to a question. */
    private static String sampleAnswer(Question question, int which) {
        if (question.kind() instanceof ChoiceSlot choice) {
            return List.copyOf(choice.options().values()).get(which).label();
        }
        if (question.kind() instanceof NumberSlot number) {
            return String.valueOf(number.min() + which);
        }
        return switch (question.kind().name()) {
            case "place" -> which == 0 ? PLACE : OTHER_PLACE;
            case "yes-no" -> which == 0 ? "不是" : "是";
            case "phone" -> which == 0 ? "13812345678" : "13987654321";
            case "time" -> which == 0 ? "昨天晚上十点" : "明天下午三点";
            case "rating" -> which == 0 ? "5" : "4";
            case "ticket", "matter" -> "1";
            default -> which == 0 ? "就是我说的那样" : "比刚才还厉害";
        };
    }

    /** Runs the scenarios at one question, each from the state in which the script awaits the answer. */
    private final class QuestionScenarios {
        private final Script script;
        private final DialogSimulator simulator;
        private final DialogSimulator.Snapshot before;
        private final Question question;

        QuestionScenarios(
                Script script, DialogSimulator simulator, DialogSimulator.Snapshot before, Question question) {
            this.script = script;
            this.simulator = simulator;
            this.before = before;
            this.question = question;
        }

        void playAll() {
            play("digression and return", this::digression);
            play("cancelling the inner of two", this::cancelsInner);
            play("cancelling", this::cancels);
            play("another matter", this::secondRequest);
            play("a person", this::asksForStaff);
            play("an emergency", this::emergency);
            play("refusing", this::refuses);
            play("the wrong kind of input", this::wrongKind);
            play("a step back", this::back);
            if (question.kind() instanceof ChoiceSlot || question.kind().name().equals("place")) {
                play("correction", this::corrects);
            }
            if (question.kind() instanceof ChoiceSlot) {
                play("negation", this::negates);
                play("two answers at once", this::twoAtOnce);
            }
            // In an emergency, the building is enough.
            if (question.kind().name().equals("place")
                    && !script.head().events().contains("emergency")) {
                play("disambiguation", this::disambiguates);
            }
        }

        private void play(String repair, Scenario each) {
            simulator.restore(before);
            played++;
            String what = each.play();
            if (!what.isEmpty()) {
                failures.add(new Failure(script.head().file(), repair, question.slot(), what));
            }
        }

        private boolean isAskedAgain() {
            DialogFrame top = top(simulator);
            DialogFrame was = before.conversation().dialogState().top();
            return top != null && was != null && top.dialog().equals(was.dialog()) && top.at() == was.at();
        }

        private String storedAnswer() {
            DialogFrame top = top(simulator);
            return top == null
                    ? ""
                    : top.answers()
                            .getOrDefault(question.slot(), Answer.NOTHING)
                            .value();
        }

        private String digression() {
            DialogSimulator.SimulatedTurn turned = simulator.say("查进度");
            return isAskedAgain() && turned.replies().size() > 1
                    ? ""
                    : "the question is not asked again, but " + turned.replies();
        }

        private String cancelsInner() {
            simulator.say("换地址");
            if (isAskedAgain() || "home".equals(script.name())) {
                return "";
            }
            DialogSimulator.SimulatedTurn turned = simulator.say("取消");
            return isAskedAgain() ? "" : "the outer question is not asked again, but " + turned.replies();
        }

        private String cancels() {
            DialogSimulator.SimulatedTurn turned = simulator.say("取消");
            return top(simulator) == null && !turned.replies().isEmpty() ? "" : "it goes on: " + turned.replies();
        }

        private String secondRequest() {
            String other = script.name().equals("parking") ? "对了，电梯也坏了" : "对了，我的车位也被占了";
            DialogSimulator.SimulatedTurn turned = simulator.say(other);
            boolean kept = !simulator.state().queued().isEmpty()
                    || simulator.state().stack().stream()
                            .anyMatch(each -> !each.dialog().equals(script.name()))
                    || storedAnswer().contains("车位")
                    || turned.opened() != null
                    || question.optional();
            return kept ? "" : "it is lost: " + turned.replies();
        }

        private String asksForStaff() {
            DialogSimulator.SimulatedTurn turned = simulator.say("人工");
            return turned.actions().contains("HandOver") ? "" : "nobody comes: " + turned.replies();
        }

        private String emergency() {
            if (script.name().equals("emergency")) {
                return "";
            }
            DialogSimulator.SimulatedTurn turned = simulator.say("楼道里冒烟了");
            boolean told = turned.replies().stream().anyMatch(said -> said.contains("119"));
            return told ? "" : "no word of what to do: " + turned.replies();
        }

        private String refuses() {
            DialogSimulator.SimulatedTurn turned = simulator.say("不想说");
            if (isAskedAgain()) {
                turned = simulator.say("不想说");
            }
            return !isAskedAgain() ? "" : "it asks on and on: " + turned.replies();
        }

        private String wrongKind() {
            DialogSimulator.SimulatedTurn turned = question.kind().name().equals("image")
                    ? simulator.handle(Input.Event.of("voice", Map.of("inside", "true")))
                    : simulator.handle(new Input.Picture("8"));
            return turned.replies().isEmpty() || !isAskedAgain() ? "it is not asked again: " + turned.replies() : "";
        }

        private String back() {
            DialogFrame was = before.conversation().dialogState().top();
            DialogSimulator.SimulatedTurn turned = simulator.say("上一步");
            DialogFrame now = top(simulator);
            boolean earlier = was != null && now != null && now.at() <= was.at();
            return earlier && !turned.replies().isEmpty() ? "" : "it does not go back: " + turned.replies();
        }

        private String corrects() {
            answer(simulator, question, 0);
            DialogFrame now = top(simulator);
            if (now == null || now.undoLimit() > 0 || !now.dialog().equals(script.name())) {
                return "";
            }
            String first = storedAnswer();
            DialogSimulator.SimulatedTurn turned = simulator.say("不对，是" + sampleAnswer(question, 1));
            return turned.opened() != null || !storedAnswer().equals(first)
                    ? ""
                    : "it is not changed: " + turned.replies();
        }

        private String negates() {
            simulator.say("不是" + sampleAnswer(question, 0) + "，是" + sampleAnswer(question, 1));
            String second = List.copyOf(((ChoiceSlot) question.kind()).options().keySet())
                    .get(1);
            return top(simulator) == null
                            || storedAnswer().equals(second)
                            || !isAskedAgain() && storedAnswer().isEmpty()
                    ? ""
                    : "\"%s\" was understood".formatted(storedAnswer());
        }

        private String twoAtOnce() {
            DialogFrame was = before.conversation().dialogState().top();
            Optional<Question> place = script.questions()
                    .filter(each -> each.kind().name().equals("place"))
                    .filter(each -> was != null && !was.answers().containsKey(each.slot()))
                    .findFirst();
            if (place.isEmpty()) {
                return "";
            }
            DialogSimulator.SimulatedTurn turned = simulator.say(sampleAnswer(question, 1) + "，在" + PLACE);
            DialogFrame now = top(simulator);
            boolean both = now == null
                    || now.answers().containsKey(place.get().slot())
                    || turned.opened() != null
                    || !now.dialog().equals(script.name());
            return both ? "" : "the place was not understood: " + turned.replies();
        }

        private String disambiguates() {
            DialogSimulator.SimulatedTurn turned = simulator.say("3号楼");
            if (!isAskedAgain()) {
                // A script that registers first leaves the unit to its receipt.
                return script.registersFirst()
                                || openingMessage(script)
                                        .filter(HomeAddress::needsNoUnit)
                                        .isPresent()
                        ? ""
                        : "half a place was taken for a whole one: " + turned.replies();
            }
            turned = simulator.say("2单元");
            return isAskedAgain() ? "the other half was not understood: " + turned.replies() : "";
        }
    }

    private interface Scenario {
        /** Runs the scenario and returns the failure message, or an empty string if it passes. */
        String play();
    }
}
