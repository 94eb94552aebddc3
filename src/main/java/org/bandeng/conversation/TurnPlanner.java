package org.bandeng.conversation;

import java.time.Duration;
import java.util.List;
import lombok.AccessLevel;
import lombok.Getter;
import org.bandeng.community.Place;
import org.bandeng.conversation.answer.AnswerLookup;
import org.bandeng.conversation.answer.SenderClearance;
import org.bandeng.conversation.command.FeatureCommands;
import org.bandeng.conversation.correction.LearnedCorrections;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.llm.ModelInterpreter;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.notification.NumberedMenus;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Plans a real message: it finds the text, and gives {@link TextPlanner} the staff's corrections and the language model. */
@Component
class TurnPlanner {

    @Getter(AccessLevel.PACKAGE)
    private final TextPlanner texts;

    private final NumberedMenus numberedMenus;
    private final SenderClearance clearance;
    private final LearnedCorrections corrections;
    private final @Nullable ModelInterpreter outside;

    TurnPlanner(
            SituationLoader situations,
            NumberedMenus numberedMenus,
            FeatureCommands features,
            SenderClearance clearance,
            LearnedCorrections corrections,
            AnswerLookup answers,
            ObjectProvider<ModelInterpreter> outside) {
        this.texts = new TextPlanner(situations::load, features, this::review, answers);
        this.numberedMenus = numberedMenus;
        this.clearance = clearance;
        this.corrections = corrections;
        this.outside = outside.getIfAvailable();
    }

    /**
     * Plans the turn for a typed, tapped or spoken message. Returns empty for any other content.
     *
     * @param mayAskOutside whether an outside interpreter may be asked; never inside a transaction
     */
    Mono<Plan> plan(MessageContext context, boolean mayAskOutside) {
        return textOf(context).flatMap(text -> texts.plan(context, text.caption(), text.id(), mayAskOutside));
    }

    /** Returns how long planning may wait for a language model, which reads the message and then answers its questions. */
    Duration timeLimit() {
        return outside == null ? Duration.ZERO : outside.timeLimit().multipliedBy(2);
    }

    private Mono<NumberedMenus.Choice> textOf(MessageContext context) {
        InboundMessage.Content content = context.content();
        if (content instanceof InboundMessage.Content.Text text) {
            NumberedMenus.Choice given = new NumberedMenus.Choice(text.choice(), text.text());
            return text.choice().isEmpty()
                    ? numberedChoice(context, text.text()).defaultIfEmpty(given)
                    : Mono.just(given);
        }
        String words = content instanceof InboundMessage.Content.Position position && !context.isInDialog()
                ? wordsOf(position, context)
                : "";
        return words.isBlank() ? Mono.empty() : Mono.just(new NumberedMenus.Choice("", words));
    }

    /** A map's label often names only a shop or a street, and the position then gives the estate. */
    private static String wordsOf(InboundMessage.Content.Position position, MessageContext context) {
        Place estate = EstateEvidence.estateAt(position, context);
        return estate == null
                        || !context.reader()
                                .read(position.label(), estate)
                                .places()
                                .isEmpty()
                ? position.label()
                : estate.fullName();
    }

    /** The number of a choice in a menu that went out as text counts as a tap. */
    private Mono<NumberedMenus.Choice> numberedChoice(MessageContext context, String words) {
        boolean asked = context.isInDialog()
                || context.before().confirmation() != null
                || !context.before().shown().isEmpty()
                || context.resident().isWithStaff();
        return numberedMenus.findChoice(context.sender(), context.messageId(), words, asked);
    }

    private Mono<List<Interpretation>> review(
            List<Interpretation> own,
            Situation situation,
            Message message,
            MessageContext context,
            boolean mayAskOutside) {
        return (mayAskOutside && !isTaughtAlarm(situation, message, own)
                        ? secondOpinion(context, situation, message).defaultIfEmpty(own)
                        : Mono.just(own))
                .map(readings -> corrections.reweigh(situation, message, readings));
    }

    private boolean isTaughtAlarm(Situation situation, Message message, List<Interpretation> readings) {
        return corrections.reweigh(situation, message, readings).stream()
                .limit(1)
                .flatMap(best -> best.commands().stream())
                .anyMatch(EmergencyCommand.RaiseAlarm.class::isInstance);
    }

    /** Emergencies cannot wait, and what is said to staff or in confidence does not leave the program. */
    private Mono<List<Interpretation>> secondOpinion(MessageContext context, Situation situation, Message message) {
        ModelInterpreter asked = outside;
        if (asked == null
                || asked.timeLimit().isZero()
                || !message.alarm().isEmpty()
                || situation.emergency() != null
                || context.mayBeForStaff(situation)) {
            return Mono.empty();
        }
        return clearance
                .of(context, situation)
                .flatMap(background -> asked.interpret(situation, message, background))
                .filter(readings -> !readings.isEmpty());
    }
}
