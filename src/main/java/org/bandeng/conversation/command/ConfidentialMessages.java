package org.bandeng.conversation.command;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.state.FallbackStates;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.interpreter.llm.ModelGuard;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Recognizes the messages that must not leave the program. It decides before a command has run, and a statement can be worded in
 * any way, so it goes by the sender.
 */
@Component
@RequiredArgsConstructor
public class ConfidentialMessages {

    private final List<ConfidentialSenders> senders;
    private final StaffRepository staff;
    private final ChatQuestionRepository questions;
    private final FeatureCommands commands;
    private final FallbackStates fallbackStates;
    private final PublishedDialogs dialogs;
    private final PhoneContacts contacts;

    /** Returns the name to mask, which may be blank; empty if the sender may be writing in confidence. */
    public Mono<String> nameIfCleared(ResidentId sender) {
        return writesInConfidence(sender).filter(secret -> !secret).flatMap(open -> contacts.nameOf(sender));
    }

    /** Returns whether anything that a resident writes may be confidential. Staff write visit notes, minutes and work notes. */
    public Mono<Boolean> writesInConfidence(ResidentId resident) {
        return isAskedInConfidence(resident)
                .concatWith(staff.findByResident(resident).hasElement())
                .any(Boolean::booleanValue);
    }

    /** Returns whether a resident's earlier messages may be confidential too, such as those from a mediation that has ended. */
    public Mono<Boolean> hasWrittenInConfidence(ResidentId resident) {
        return writesInConfidence(resident)
                .concatWith(Flux.fromIterable(senders).concatMap(feature -> feature.hasIncluded(resident)))
                .any(Boolean::booleanValue);
    }

    /**
     * Returns whether a resident's voice message may be confidential. Its words are not known yet, so it may answer any open
     * question. Being staff is no reason, because assignees report on their work by voice.
     *
     * @param inRedis the conversation as Redis has it; PostgreSQL's is looked at too, because it is newer after an outage
     */
    public Mono<Boolean> speaksInConfidence(ResidentId resident, StoredConversation inRedis) {
        return Flux.concat(Mono.just(inRedis), fallbackStates.load(resident))
                .map(state -> ModelGuard.hasConfidentialDialog(state.dialogState(), dialogs.scripts()))
                .concatWith(isAskedInConfidence(resident))
                .any(Boolean::booleanValue);
    }

    private Mono<Boolean> isAskedInConfidence(ResidentId resident) {
        return Flux.fromIterable(senders)
                .concatMap(feature -> feature.includes(resident))
                .concatWith(questions.findAsked(resident).map(this::isConfidential))
                .any(Boolean::booleanValue);
    }

    private boolean isConfidential(ChatQuestionRepository.Asked question) {
        return question.sealed()
                || commands.named(question.command()).stream()
                        .anyMatch(command -> command.hasFlag(ChatCommand.Flag.CONFIDENTIAL));
    }
}
