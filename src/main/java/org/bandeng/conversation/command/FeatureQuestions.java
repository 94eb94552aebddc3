package org.bandeng.conversation.command;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.notification.ChatQuestion;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds the open questions of features, and how recent each is. */
@Component
@RequiredArgsConstructor
public class FeatureQuestions {

    private final ChatQuestionStore questions;
    private final Clock clock;

    /**
     * Returns them newest first.
     *
     * @param otherQuestion when the resident was last asked by anything other than a feature or dialog
     */
    public Mono<List<OpenQuestion.OfFeature>> of(MessageContext context, Instant otherQuestion) {
        return questions.findOpen(context).collectList().map(open -> {
            List<OpenQuestion.OfFeature> all = new ArrayList<>();
            boolean latest = true;
            for (ChatQuestionStore.AskedQuestion asked : open) {
                ChatQuestion question = asked.question();
                boolean text = question.options().isEmpty();
                // 非常满意 can only answer a rating, whatever a feature has asked since.
                boolean last = (latest || text || question.type() == ChatQuestion.Type.RATING)
                        && isLast(context, asked, text ? Instant.MIN : otherQuestion);
                all.add(new OpenQuestion.OfFeature(
                        question,
                        !last
                                ? OpenQuestion.Recency.EARLIER
                                : asked.adjacent() ? OpenQuestion.Recency.ADJACENT : OpenQuestion.Recency.LAST,
                        Duration.between(asked.at(), clock.instant())));
                latest &= text ? question.continuous() || !question.followUp() : question.followUp();
            }
            return all;
        });
    }

    /** Returns the questions after which nothing has been said. */
    public Flux<ChatQuestion> justAsked(MessageContext context) {
        return of(context, Instant.EPOCH)
                .flatMapIterable(open -> open)
                .filter(open -> open.recency() == OpenQuestion.Recency.ADJACENT)
                .map(OpenQuestion.OfFeature::question);
    }

    /** Returns whether no dialog, survey or staff member has asked anything since this question. */
    private static boolean isLast(
            MessageContext context, ChatQuestionStore.AskedQuestion asked, Instant otherQuestion) {
        Instant dialog = context.before().askedAt();
        boolean afterDialog = dialog == null
                || asked.messageId() > context.before().pendingMessageId()
                || (asked.adjacent() && asked.at().isAfter(dialog));
        return afterDialog && (asked.adjacent() || asked.at().isAfter(otherQuestion));
    }
}
