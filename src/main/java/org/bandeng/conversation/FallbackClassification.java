package org.bandeng.conversation;

import java.time.LocalDateTime;
import java.util.EnumSet;
import java.util.Map;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.FallbackClassifier.Inquiry;
import org.bandeng.conversation.FallbackClassifier.Opinion;
import org.bandeng.conversation.command.ConfidentialMessages;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.conversation.release.PublishedDialogs;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Question;
import org.bandeng.nlu.Intent;
import org.bandeng.nlu.PersonalData;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Asks the fallback classifier, if one is configured, when the local classifier is unsure about a message. */
@Component
class FallbackClassification {

    /** A shorter message is an answer or a greeting. */
    private static final int MIN_LENGTH = 4;

    /** From this probability on, the local result needs no fallback. */
    private static final double SURE = 0.5;

    private final PublishedDialogs dialogs;
    private final ResidentRepository residents;
    private final ConfidentialMessages confidential;
    private final @Nullable FallbackClassifier classifier;

    FallbackClassification(
            PublishedDialogs dialogs,
            ResidentRepository residents,
            ConfidentialMessages confidential,
            ObjectProvider<FallbackClassifier> outside) {
        this.dialogs = dialogs;
        this.residents = residents;
        this.confidential = confidential;
        this.classifier = outside.getIfAvailable();
    }

    /** Classifies a message. Returns {@link Opinion#NONE} if the fallback classifier was not asked or had no answer. */
    Mono<Opinion> classify(InboundMessage message, StoredConversation before, PlaceDirectory directory) {
        FallbackClassifier asked = classifier;
        return asked == null
                ? Mono.just(Opinion.NONE)
                : Mono.defer(() -> classify(asked, message, before, directory)).subscribeOn(Schedulers.parallel());
    }

    private Mono<Opinion> classify(
            FallbackClassifier asked, InboundMessage message, StoredConversation before, PlaceDirectory directory) {
        String words = words(message.content().forAnalysis());
        if (words.length() < MIN_LENGTH
                || confidential.isConfidentialCommand(words)
                || !isUnclear(words, before.dialogState(), directory)) {
            return Mono.just(Opinion.NONE);
        }
        DialogRelease release = dialogs.release();
        boolean inDialog = before.dialogState().top() != null;
        Inquiry inquiry = new Inquiry(
                PersonalData.anonymize(words),
                question(before.dialogState().top(), release),
                EnumSet.allOf(Intent.class),
                inDialog ? Map.of() : release.categoryDescriptions());
        return residents
                .findByOpenId(message.openId())
                .filterWhen(resident -> resident.withStaffSince() != null
                        ? Mono.just(true)
                        : confidential.writesInConfidence(resident.id()))
                .map(notForTheModel -> Opinion.NONE)
                .switchIfEmpty(Mono.defer(() -> asked.classify(inquiry).defaultIfEmpty(Opinion.NONE)));
    }

    /** Emergencies never go to the fallback classifier. They cannot wait, and it must not overrule them. */
    private boolean isUnclear(String words, ConversationState dialogState, PlaceDirectory directory) {
        DialogRelease release = dialogs.release();
        if (!release.understanding().detectEmergency(words, 0).isEmpty()
                || release.scripts().startedBy(words).isPresent()) {
            return false;
        }
        boolean unsure = release.understanding()
                        .intent(words, EnumSet.allOf(Intent.class))
                        .probability()
                < SURE;
        if (dialogState.top() == null) {
            return release.isUnsureOf(words) || unsure;
        }
        Input.Words input =
                new InputInterpreter(release, directory, null, LocalDateTime.MIN).interpret(words, "", dialogState);
        return unsure && !DialogEngine.answersPendingQuestion(release.scripts(), dialogState, input);
    }

    private static String question(@Nullable DialogFrame top, DialogRelease release) {
        return top == null
                ? ""
                : release.scripts()
                        .of(top)
                        .flatMap(script -> script.question(script.nameOf(top.at())))
                        .map(Question::label)
                        .orElse("");
    }

    private static String words(InboundMessage.Content content) {
        if (content instanceof InboundMessage.Content.Text text) {
            return text.choice().isEmpty() ? text.text().strip() : "";
        }
        return content instanceof InboundMessage.Content.Voice voice
                ? voice.recognition().strip()
                : "";
    }
}
