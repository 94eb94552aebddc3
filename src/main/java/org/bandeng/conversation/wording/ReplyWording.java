package org.bandeng.conversation.wording;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.LocalFacts;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.answer.SenderClearance;
import org.bandeng.conversation.correction.StoredInterpretation;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.conversation.inbound.TurnAdmission;
import org.bandeng.conversation.reply.HeldUpdates;
import org.bandeng.conversation.reply.Reply;
import org.bandeng.interpreter.llm.ChatClient;
import org.bandeng.interpreter.llm.Masker;
import org.bandeng.knowledge.EstateKnowledge;
import org.bandeng.knowledge.OfficeAnswers;
import org.bandeng.knowledge.document.Prompts;
import org.bandeng.nlu.passage.Passage;
import org.reactivestreams.Publisher;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Lets a language model reword a reply once its turn is stored. Whatever goes wrong, the fixed reply is sent. */
@Component
@RequiredArgsConstructor
@Slf4j
public class ReplyWording {

    /** An account that cannot push must answer within WeChat's five seconds. */
    private static final Duration WITHIN_CALL = Duration.ofSeconds(3);

    private final ChatClient model;
    private final SenderClearance clearance;
    private final TurnAdmission admission;
    private final OfficeSettings office;
    private final HeldUpdates heldUpdates;
    private final Transcript transcript;

    public boolean isOn() {
        return model.converses();
    }

    /** Returns the result as it is to be stored, which says whether a model may read the turn later. */
    public TurnResult withShareable(FinishedTurn turn) {
        StoredInterpretation read = turn.result().interpretation();
        return read != null && isOn() && turn.isShareable()
                ? turn.result().withInterpretation(read.withShareable(true))
                : turn.result();
    }

    /**
     * Returns the reply to send. Call it outside a transaction.
     *
     * @param waited how long the resident has waited, which counts towards the model's time limit
     * @param interruption ends the wait for the model
     */
    public Mono<Reply> reword(FinishedTurn turn, Reply stored, Duration waited, Publisher<?> interruption) {
        Long id = stored.messageId();
        Duration limit = heldUpdates.onlyReplies()
                ? Collections.min(List.of(WITHIN_CALL, model.timeLimit()))
                : model.timeLimit();
        Duration left = limit.minus(waited);
        if (id == null || !isOn() || !left.isPositive() || !turn.mayBeReworded() || mayMissCall()) {
            return Mono.just(stored);
        }
        return Mono.fromSupplier(() -> FixedReply.of(
                        turn.result().composedBy(heldUpdates.composer()).parts()))
                .filter(FixedReply::hasWordsToChange)
                .flatMap(fixed -> prompt(turn, fixed))
                .publishOn(Schedulers.parallel())
                .flatMap(prompt -> ask(prompt).map(words -> labelled(words, prompt.fixed(), turn.context())))
                .take(left)
                .takeUntilOther(interruption)
                .flatMap(text -> transcript.reword(id, text).thenReturn(new Reply(text, id)))
                .doOnError(problem -> log.warn(
                        "A reply could not be reworded: {}", problem.getClass().getName()))
                .onErrorComplete()
                .defaultIfEmpty(stored);
    }

    /** Under load, a message has waited for its turn too, and this account has no second chance to reply. */
    private boolean mayMissCall() {
        return heldUpdates.onlyReplies() && admission.isBusy();
    }

    private Mono<WordingPrompt> prompt(FinishedTurn turn, FixedReply fixed) {
        MessageContext context = turn.context().planned(turn.plan());
        return clearance
                .of(context, turn.plan().situation())
                .map(background -> new WordingPrompt(
                        turn.plan().text(), fixed, background, turn.ticketsToMention(), facts(context)));
    }

    /** While the estate is unknown, these are the facts that all candidates share. */
    private List<Passage> facts(MessageContext context) {
        List<List<Passage>> byEstate = context.estates()
                .each(estate -> new OfficeAnswers(
                                new LocalFacts(office, context.owners(), estate),
                                context.release(),
                                context.reader().now())
                        .all()
                        .map(EstateKnowledge.Item::passage)
                        .toList())
                .toList();
        return byEstate.getFirst().stream()
                .filter(fact -> byEstate.stream().allMatch(all -> all.contains(fact)))
                .toList();
    }

    private Mono<String> ask(WordingPrompt prompt) {
        Masker masker = prompt.background().masker();
        // The call outlives a resident who stops waiting, so that it is counted and a hanging service gets its rest.
        return model.complete(prompt.request(masker))
                .cache()
                .flatMap(answer -> Mono.justOrEmpty(Prompts.read(answer)))
                .map(answer -> masker.unmask(answer.path("reply").asString("")).strip())
                .filter(words -> !words.isEmpty() && isAllowed(words, prompt));
    }

    private static boolean isAllowed(String words, WordingPrompt prompt) {
        boolean allowed = prompt.allows(words);
        if (!allowed) {
            log.info("The language model's wording has not passed the guard, so the fixed reply is sent");
        }
        return allowed;
    }

    private static String labelled(String words, FixedReply fixed, MessageContext context) {
        return (context.render("reworded", Map.of("text", words)) + "\n" + fixed.kept()).strip();
    }
}
