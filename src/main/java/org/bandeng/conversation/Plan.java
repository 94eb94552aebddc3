package org.bandeng.conversation;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import lombok.With;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.dialog.EngineResult;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.SubjectStack;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.policy.CommandPolicy.Result;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.knowledge.FoundAnswer;
import org.jspecify.annotations.Nullable;

/**
 * What will be done about a message.
 *
 * @param readings the interpretations, the best first
 * @param results the decisions, which are tried in order until a handler takes one
 * @param answers what each owner's documents say, by question
 * @param suggestsOtherMatter whether the words are likely enough a matter of their own to tell the sender
 * @param english whether the reply is in English
 */
public record Plan(
        Situation situation,
        String text,
        List<Interpretation> readings,
        @With List<Result> results,
        @With Map<String, List<FoundAnswer>> answers,
        @Nullable Subject subject,
        boolean suggestsOtherMatter,
        boolean english) {

    private static final int NOTED_READINGS = 3;

    public Plan {
        readings = List.copyOf(readings);
        results = List.copyOf(results);
    }

    public Plan(Situation situation, String text, List<Interpretation> readings, List<Decision> decisions) {
        this(
                situation,
                text,
                readings,
                decisions.stream()
                        .map(each -> new Result(each, List.of(), "", false))
                        .toList(),
                Map.of(),
                null,
                false,
                false);
    }

    /** Lets the policy decide, and puts the masked names back. */
    public static Plan of(Situation situation, Message message, List<Interpretation> readings) {
        CommandPolicy policy = new CommandPolicy(situation, message, readings);
        return new Plan(
                situation.withWordsChanged(message::unmasked),
                message.written(),
                readings.stream()
                        .map(each -> each.withLabels(message.unmasked(each.labels())))
                        .toList(),
                message.unmasked(policy.decideInOrder()),
                Map.of(),
                SubjectStack.of(situation, message).matter().orElse(null),
                policy.suggestsOtherMatter(),
                message.isEnglish());
    }

    /** Returns whether the sender counts as writing English after this message. */
    public boolean writesEnglishAfter(MessageContext context) {
        return english
                || (context.resident().writesEnglish()
                        && !(context.content() instanceof InboundMessage.Content.Text typed
                                && context.languageOf(typed.text(), typed.choice(), situation)
                                        .isChinese()));
    }

    /** Returns the decision that will most likely run. Few messages turn out to be about an earlier topic, an activity or a task. */
    public Decision likely() {
        return decisions().stream()
                .filter(decision -> decision.each(GeneralCommand.Feature.class)
                        .noneMatch(feature -> List.of(
                                        GeneralCommand.Feature.EARLIER_TOPIC,
                                        GeneralCommand.Feature.OWN_PLACE,
                                        GeneralCommand.Feature.OWN_TASK)
                                .contains(feature.name())))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a copy with another decision in the place of one. */
    public Plan replacing(Decision old, Decision other) {
        return withResults(results.stream()
                .map(each -> each.decision().equals(old)
                        ? new Result(other, each.rules(), each.story(), each.mayBeOtherMatter())
                        : each)
                .toList());
    }

    public List<Decision> decisions() {
        return results.stream().map(Result::decision).toList();
    }

    /** Returns the model's best readings as notes for the dialog history and the simulator. */
    public List<EngineResult.Note> notes() {
        return readings.stream()
                .filter(reading -> !reading.isExact())
                .limit(NOTED_READINGS)
                .map(reading -> new EngineResult.Note(
                        reading.labels().stream()
                                .map(label -> "%s（%s）"
                                        .formatted(label.verb().title(), (label.name() + " " + label.target()).strip()))
                                .collect(Collectors.joining("，")),
                        Math.round(100 * reading.probability()) + "%"))
                .toList();
    }
}
