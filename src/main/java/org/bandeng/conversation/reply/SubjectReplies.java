package org.bandeng.conversation.reply;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.conversation.Plan;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.state.StoredSubject;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Repair;
import org.bandeng.interpreter.llm.ModelGuard;
import org.bandeng.interpreter.policy.CommandPolicy.Result;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.notification.ChatQuestion;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the subject of a message, shortens a repeated receipt and offers 另一件事 once. It works on the finished turn, so it holds for any
 * script and feature.
 *
 * @param before the subject of the message before
 */
public record SubjectReplies(Plan plan, @Nullable StoredSubject before, Instant now) {

    /** The state stays small, and later pieces hardly change what a story is about. */
    private static final int MAX_PIECES = 8;

    public TurnResult applyTo(TurnResult result, Result chosen) {
        Decision decision = chosen.decision();
        StoredSubject subject = subjectOf(decision, chosen.mayBeOtherMatter()).orElse(null);
        if (subject == null) {
            return result.withState(result.after().withSubject(null));
        }
        Optional<StoredSubject> continued = Optional.ofNullable(before)
                .filter(last ->
                        last.ticket().equals(subject.ticket()) && Objects.equals(last.question(), subject.question()));

        boolean repeated = subject.added()
                && !decision.has(FollowUpCommand.Complain.class)
                && isOwnOpenTicket()
                && continued.filter(StoredSubject::added).isPresent();
        TurnResult reply = repeated ? shortened(result) : result;
        Optional<StoredSubject> sameStory = continued.filter(
                last -> plan.subject() != null && !plan.subject().ours());
        boolean marked = chosen.mayBeOtherMatter() && !result.reply().isEmpty();
        boolean offered = sameStory.filter(StoredSubject::offered).isPresent();
        boolean offers = marked && plan.suggestsOtherMatter() && !offered;
        StoredSubject next = subject.withOffered(offered || offers)
                .withOtherMatter(
                        marked
                                ? withoutScore(decision)
                                : continued.map(StoredSubject::otherMatter).orElse(""))
                .withStory(extended(sameStory.map(StoredSubject::story).orElse(List.of()), chosen));
        return (offers ? offering(reply, decision) : reply)
                .withState(result.after().withSubject(next));
    }

    private String withoutScore(Decision decision) {
        return decision.each(FollowUpCommand.Rate.class)
                .map(FollowUpCommand.Rate::remark)
                .filter(remark -> !remark.isEmpty())
                .findFirst()
                .orElse(plan.text());
    }

    /** A language model may see the story, so words in confidence stay out of it. */
    private List<String> extended(List<String> story, Result chosen) {
        boolean goesOn = story.size() < MAX_PIECES
                && !ModelGuard.isPrivate(plan.situation())
                && !chosen.story().isEmpty()
                && chosen.decision().keepsWords();
        return goesOn ? Stream.concat(story.stream(), Stream.of(plan.text())).toList() : story;
    }

    private boolean isOwnOpenTicket() {
        return plan.subject() instanceof Subject.OfTicket about
                && !about.ours()
                && about.ticket().isOpen();
    }

    /** A new report needs no memory, because its dialog or its ticket says when it was talked about. */
    private Optional<StoredSubject> subjectOf(Decision decision, boolean mayBeOtherMatter) {
        Subject subject = plan.subject();
        // After a step on a job, a colleague's next words are about that job and not about an earlier visit.
        if (decision.has(GeneralCommand.Work.class) || decision.any(each -> each.startsReport(plan.situation()))) {
            return Optional.empty();
        }
        String ticket = decision.named()
                .findFirst()
                .map(KnownTicket::number)
                .orElse(
                        subject instanceof Subject.OfTicket about
                                ? about.ticket().number()
                                : "");
        ChatQuestion question =
                ticket.isEmpty() && subject instanceof Subject.OfFeature about ? about.question() : null;
        return Optional.of(new StoredSubject(ticket, question, now, decision.onlyAdds(), "", List.of(), false))
                .filter(any -> subject != null || !ticket.isEmpty() || mayBeOtherMatter);
    }

    private TurnResult shortened(TurnResult result) {
        TurnResult rest = result.without(ReplyPart.Kind.HINT);
        return rest.parts().stream().anyMatch(part -> part.is(ReplyPart.Kind.RECEIPT))
                ? rest.without(ReplyPart.Kind.RECEIPT)
                        .with(plan.situation().texts().part(ReplyPart.Kind.RECEIPT, "noted-again", Map.of()))
                : rest;
    }

    /** It replaces the hint of a note's script, and is none itself, because a long reply would lose it. */
    private TurnResult offering(TurnResult result, Decision decision) {
        NotificationTexts texts = plan.situation().texts();
        String words =
                texts.words(Repair.OTHER_MATTER).words().stream().findFirst().orElse("");
        boolean noted = decision.has(FollowUpCommand.Comment.class);
        return (noted ? result.without(ReplyPart.Kind.HINT) : result)
                .with(texts.part(ReplyPart.Kind.ADVICE, "other-matter-offer", Map.of("text", words)));
    }
}
