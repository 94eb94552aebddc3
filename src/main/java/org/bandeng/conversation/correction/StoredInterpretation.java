package org.bandeng.conversation.correction;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import lombok.With;
import org.bandeng.conversation.Plan;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.interpreter.learned.TurnSituations;
import org.bandeng.interpreter.policy.CommandPolicy.Result;
import org.bandeng.interpreter.policy.Rule;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the bot made of a message. It is stored with the message.
 *
 * @param exact whether it was a tap or an exact command, which no model reads
 * @param situation its tickets have their numbers as references, and no words or places
 * @param rules the codes of the rules that have changed the decision
 * @param shareable whether a language model may read the turn again, as a part of the conversation so far
 * @param doubtful whether the model thought its reading no more likely than not
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record StoredInterpretation(
        List<CommandSummary> commands,
        boolean exact,
        TurnSituation situation,
        List<String> rules,
        @With boolean shareable,
        boolean doubtful) {

    private static final double LIKELY = 0.5;

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();

    public StoredInterpretation {
        commands = List.copyOf(Objects.requireNonNullElse(commands, List.of()));
        situation = Objects.requireNonNullElse(situation, TurnSituation.NONE);
        rules = List.copyOf(Objects.requireNonNullElse(rules, List.of()));
    }

    /** Describes the decision of a plan that was carried out. */
    public static StoredInterpretation of(Plan plan, Result chosen) {
        return new StoredInterpretation(
                Stream.concat(
                                CommandSummary.of(
                                        chosen.decision().flatMap(StoredInterpretation::ifUnderstood),
                                        plan.situation().scripts())
                                        .stream(),
                                Stream.of(CommandSummary.OTHER_MATTER).filter(any -> chosen.mayBeOtherMatter()))
                        .toList(),
                isExact(plan, chosen),
                TurnSituations.outline(plan.situation()),
                chosen.rules().stream().map(Rule::code).toList(),
                false,
                !isExact(plan, chosen)
                        && plan.readings().stream()
                                .filter(reading -> !reading.isExact())
                                .noneMatch(reading -> reading.probability() > LIKELY));
    }

    /** An apology or a word of advice beside a command is the bot's own, and would show as something that was not understood. */
    private static Stream<Command> ifUnderstood(Command command) {
        return command.is(GeneralCommand.Inform.class, CorrectionCommand.ReplaceCategory.class)
                ? Stream.empty()
                : Stream.of(command);
    }

    /** An exact command that has declined leaves the message to the model. */
    private static boolean isExact(Plan plan, Result chosen) {
        int index = plan.results().indexOf(chosen);
        return index < plan.readings().size() && plan.readings().get(index).isExact();
    }

    /** Returns empty for a form that this release does not know. */
    static Optional<StoredInterpretation> parse(String json) {
        try {
            return Optional.of(JSON.readValue(json, StoredInterpretation.class));
        } catch (JacksonException unknown) {
            return Optional.empty();
        }
    }

    public String toJson() {
        return JSON.writeValueAsString(this);
    }

    /** Returns whether the bot carried out a command with this verb. */
    boolean did(Verb verb) {
        return commands.stream().anyMatch(command -> command.verb() == verb && !command.asked());
    }

    /** Returns whether the bot doubted its reading, asked whether it was right, or found none. */
    @JsonIgnore
    public boolean isUnsure() {
        return doubtful || commands.stream().anyMatch(command -> command.asked() || command.verb() == Verb.UNCLEAR);
    }

    /** Returns whether the bot began a report. */
    boolean reported() {
        return commands.stream().anyMatch(CommandSummary::opensReport);
    }
}
