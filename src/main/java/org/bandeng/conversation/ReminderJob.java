package org.bandeng.conversation;

import java.time.Duration;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.ResidentRepository;
import org.bandeng.data.DueJob;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reminds residents of an unanswered question once, and later pauses the dialog. */
@Component
@RequiredArgsConstructor
@Slf4j
class ReminderJob {

    private static final int BATCH_SIZE = 20;
    private static final Duration LEASE = Duration.ofMinutes(2);

    private final PendingQuestions pendingQuestions;
    private final ResidentRepository residents;
    private final ConversationService conversationService;

    @DueJob
    Mono<Void> remind() {
        return Flux.defer(() -> pendingQuestions.claimDue(BATCH_SIZE, LEASE))
                .concatMap(this::remind)
                .then();
    }

    private Mono<Void> remind(PendingQuestions.Due due) {
        return residents
                .find(due.resident())
                .flatMap(resident -> conversationService.handleSilence(resident, due.message(), due.last()))
                .then(pendingQuestions.delete(due))
                .onErrorResume(problem -> {
                    log.warn("A resident could not be reminded, trying again", problem);
                    return Mono.empty();
                });
    }
}
