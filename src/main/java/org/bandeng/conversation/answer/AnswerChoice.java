package org.bandeng.conversation.answer;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bandeng.chinese.Clauses;
import org.bandeng.community.Owner;
import org.bandeng.community.Place;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.MessageContext;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.EstateKnowledge;
import org.bandeng.knowledge.FoundAnswer;
import org.jspecify.annotations.Nullable;

/** Chooses the answer to a question. While the estate is unknown, there is one only if every candidate has the same. Pure. */
public final class AnswerChoice {

    private final EstateQuestion question;
    private final AskedEstates estates;
    private final Map<@Nullable Place, EstateAnswer> answers = new HashMap<>();
    private final Function<@Nullable Place, EstateAnswer> inEstate;

    public AnswerChoice(Enquiry enquiry, MessageContext context, OfficeSettings office, Instant now) {
        this.question = EstateQuestion.of(enquiry, context);
        this.estates = context.estates();
        this.inEstate = estate ->
                answers.computeIfAbsent(estate, _ -> new EstateAnswer(question, estate, context, office, now));
    }

    /** Returns empty if the question must go to staff, or {@link #needsEstate}. */
    public Optional<FoundAnswer> choose() {
        return agreed(EstateAnswer::choose);
    }

    /** Returns what the office itself has written, in whatever form. */
    public Optional<FoundAnswer> officesWord() {
        return agreed(EstateAnswer::officesWord);
    }

    private Optional<FoundAnswer> agreed(Function<EstateAnswer, Optional<FoundAnswer>> answer) {
        return estates.agreed(inEstate.andThen(answer)).filter(found -> !found.isRejected());
    }

    /** Returns the question that the next follow-up takes its subject from. It names the estate that was asked about last. */
    public String subject() {
        Place estate = estates.named()
                        && question.asked().isFollowUp()
                        && !question.asked().words().equals(question.bare().words())
                ? estates.known()
                : null;
        return (estate == null ? question.asked() : question.naming(estate.name())).subject();
    }

    /**
     * Returns whether the office's own word leaves nothing to register. A second clause may tell of something at the place that is
     * asked about, unless a language model has read it.
     */
    public boolean isComplete() {
        String words = question.asked().words();
        return !AnswerPatterns.describesProblem(words)
                && officesWord()
                        .filter(answer ->
                                answer.generated() || Clauses.punctuated(words).size() == 1)
                        .isPresent();
    }

    /** Returns whether the candidates have different answers. */
    public boolean needsEstate() {
        return AskedEstates.differ(all().map(EstateAnswer::choose).toList());
    }

    /** Returns whether something that the office has written covers the question, although it gives no sure answer. */
    public boolean isRejected() {
        return officesWord().isEmpty()
                && all().anyMatch(each -> each.officesWord().isPresent());
    }

    /** Returns the owners whose documents may have the answer, the nearest first. */
    List<Owner> ownersToSearch() {
        return all().flatMap(EstateAnswer::ownersToSearch).distinct().toList();
    }

    /** Returns what a language model is told beside the documents. Call it only if there is at most one candidate. */
    EstateKnowledge knowledge() {
        return inEstate.apply(estates.known()).knowledge();
    }

    /** Returns the first wording of the packaged entry that would answer in some estate if no document did. */
    Optional<String> packagedQuestion() {
        return all().flatMap(each -> each.packagedQuestion().stream()).findFirst();
    }

    /** Returns whether the answer is a sentence of the bot about an office, which needs no source. */
    public boolean isDetail(FoundAnswer answer) {
        return all().anyMatch(each -> each.isDetail(answer));
    }

    private Stream<EstateAnswer> all() {
        return estates.each(inEstate);
    }
}
