package org.bandeng.conversation;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bandeng.conversation.answer.AnswerLookup;
import org.bandeng.conversation.command.FeatureCommands;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.english.LanguageChoice;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.Recognizer;
import org.bandeng.interpreter.reading.VisitBesideStaff;
import reactor.core.publisher.Mono;

/** Loads the situation, interprets a text once and lets the policy decide, for real messages and for stories. It changes nothing. */
public record TextPlanner(
        Function<MessageContext, Mono<Situation>> situations,
        FeatureCommands features,
        Review review,
        AnswerLookup answers) {

    /** Weighs the learned interpreter's readings again, or replaces them. */
    @FunctionalInterface
    public interface Review {

        /** Returns the readings that count, the best first. */
        Mono<List<Interpretation>> of(
                List<Interpretation> learned,
                Situation situation,
                Message message,
                MessageContext context,
                boolean mayAskOutside);
    }

    /**
     * Plans the turn for a text.
     *
     * @param tap the id of the tapped choice; empty if the text was typed
     * @param mayAskOutside whether a language model may be asked; never inside a transaction
     */
    public Mono<Plan> plan(MessageContext given, String text, String tap, boolean mayAskOutside) {
        return situations.apply(given).flatMap(loaded -> {
            MessageContext context = EstateEvidence.atWork(given, loaded);

            Situation masked = context.reader().mask(loaded.answering(text));
            // A tap never answers a confirmation.
            Situation situation = tap.isEmpty() ? masked : masked.without(OpenQuestion.OfConfirmation.class);
            LanguageChoice language = context.languageOf(text, tap, situation);
            if (!language.isEnglish(context.resident().writesEnglish())) {
                return plan(context, situation, language.message(), mayAskOutside);
            }
            MessageContext english = context.inEnglish();
            return plan(english, situation, english.read(text, tap).continuing(situation), false);
        });
    }

    /** The office's documents are Chinese, so they are not searched for an English question. */
    private Mono<Plan> plan(MessageContext context, Situation situation, Message message, boolean mayAskOutside) {
        Situation heardIn = new VisitBesideStaff(situation, message).toInterpretIn();
        return features.recognize(message, context)
                .flatMap(ofFeatures -> decide(context, heardIn, message, ofFeatures, mayAskOutside))
                .flatMap(plan -> plan.english() ? Mono.just(plan) : answers.addTo(plan, context, mayAskOutside));
    }

    /**
     * Plans the turn for words that a feature has passed on, because they were not meant for it. What a colleague says of a visit is a
     * matter of its own: 发烧了 must not reach the plumber of an earlier report.
     */
    Mono<Plan> planForwarded(MessageContext context, String words) {
        return situations
                .apply(context)
                .map(TextPlanner::withoutTopic)
                .flatMap(loaded -> decide(
                        context,
                        context.reader()
                                .mask(context.subjects().staff() ? loaded.withoutReports() : loaded)
                                .without(OpenQuestion.OfFeature.class),
                        context.read(words, ""),
                        List.of(),
                        false));
    }

    /** Plans the turn for words that were said before the open questions were asked. */
    Mono<Plan> planApart(MessageContext context, LateWords words) {
        return new TextPlanner(situations.andThen(loaded -> loaded.map(words::apartFrom)), features, review, answers)
                .plan(context.with(StoredConversation.EMPTY), words.text(), "", false);
    }

    private Mono<Plan> decide(
            MessageContext context,
            Situation situation,
            Message message,
            List<Command> ofFeatures,
            boolean mayAskOutside) {
        List<Interpretation> readings = Recognizer.read(situation, message, ofFeatures);
        if (Interpretation.isSettledBy(readings) || message.isEnglish()) {
            return Mono.just(Plan.of(situation, message, readings));
        }
        List<Interpretation> exact =
                readings.stream().takeWhile(Interpretation::isExact).toList();
        return review.of(
                        readings.subList(exact.size(), readings.size()),
                        situation,
                        message,
                        context,
                        mayAskOutside && exact.isEmpty())
                .map(guesses -> Plan.of(
                        situation,
                        message,
                        Stream.concat(exact.stream(), guesses.stream()).toList()));
    }

    /** The topic would take the words back as its subject. */
    private static Situation withoutTopic(Situation situation) {
        Situation.Latest latest = situation.latest();
        return latest != null && latest.question() != null && latest.question().isAboutTopic()
                ? situation.withLatest(null)
                : situation;
    }
}
