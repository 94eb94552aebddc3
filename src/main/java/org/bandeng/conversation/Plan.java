package org.bandeng.conversation;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import lombok.With;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.dialog.EngineResult;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.SubjectStack;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.policy.Rule;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.knowledge.FoundAnswer;
import org.jspecify.annotations.Nullable;

/**
 * What will be done about a message.
 *
 * @param readings the interpretations, the best first
 * @param decisions tried in order until a handler takes one
 * @param rules for each decision, the rules that have changed it
 * @param answers what the office's documents say, by question
 * @param mayBeOtherMatter whether the words might be a matter of their own, should they stay with their subject
 * @param suggestsOtherMatter whether that is likely enough to tell the sender
 * @param stories for each decision, the number of the ticket whose text gets the whole message, or an empty string
 * @param english whether the reply is in English
 */
public record Plan(
        Situation situation,
        String text,
        List<Interpretation> readings,
        List<Decision> decisions,
        List<List<Rule>> rules,
        @With Map<String, FoundAnswer> answers,
        @Nullable Subject subject,
        boolean mayBeOtherMatter,
        boolean suggestsOtherMatter,
        List<String> stories,
        boolean english) {

    private static final int NOTED_READINGS = 3;

    public Plan {
        readings = List.copyOf(readings);
        decisions = List.copyOf(decisions);
    }

    public Plan(Situation situation, String text, List<Interpretation> readings, List<Decision> decisions) {
        this(
                situation,
                text,
                readings,
                decisions,
                Collections.nCopies(decisions.size(), List.of()),
                Map.of(),
                null,
                false,
                false,
                Collections.nCopies(decisions.size(), ""),
                false);
    }

    /** Lets the policy decide, and puts the masked names back. */
    public static Plan of(Situation situation, Message message, List<Interpretation> readings) {
        CommandPolicy policy = new CommandPolicy(situation, message, readings);
        List<CommandPolicy.Result> results = policy.decideInOrder();
        List<Decision> decisions =
                results.stream().map(CommandPolicy.Result::decision).toList();
        return new Plan(
                situation.withWordsChanged(message::unmasked),
                message.written(),
                readings.stream()
                        .map(each -> each.withLabels(message.unmasked(each.labels())))
                        .toList(),
                message.unmasked(decisions),
                results.stream().map(CommandPolicy.Result::rules).toList(),
                Map.of(),
                SubjectStack.of(situation, message).matter().orElse(null),
                decisions.stream().filter(Decision::keepsWords).anyMatch(policy::mayBeOtherMatter),
                policy.suggestsOtherMatter(),
                decisions.stream()
                        .map(decision -> policy.storyOf(decision)
                                .map(KnownTicket::number)
                                .orElse(""))
                        .toList(),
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

    /** Returns the decision that will most likely run. Few questions turn out to be about an earlier topic. */
    public Decision likely() {
        return decisions.stream()
                .filter(decision -> decision.each(GeneralCommand.Feature.class)
                        .noneMatch(feature -> feature.name().equals(GeneralCommand.Feature.EARLIER_TOPIC)))
                .findFirst()
                .orElseThrow();
    }

    public String storyOf(Decision decision) {
        return stories.get(decisions.indexOf(decision));
    }

    /** Returns whether 另一件事, or a click of staff, can register the words of a decision apart. */
    public boolean marksOtherMatter(Decision decision) {
        return mayBeOtherMatter && decision.keepsWords();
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
