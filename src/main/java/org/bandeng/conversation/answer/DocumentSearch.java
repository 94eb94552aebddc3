package org.bandeng.conversation.answer;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bandeng.chinese.Clauses;
import org.bandeng.community.Owner;
import org.bandeng.community.Place;
import org.bandeng.conversation.MessageContext;
import org.bandeng.knowledge.DocumentSource;
import org.bandeng.knowledge.DocumentSource.Clearance;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.FoundAnswer;
import org.bandeng.nlu.TextVectorizer;
import org.bandeng.nlu.question.EverydayQuestions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Searches one owner's documents for the estates that a message may be about. */
record DocumentSearch(DocumentSource documents, Owner owner, MessageContext context) {

    /** As long as an FAQ answer, so that the reply fits one message. */
    private static final int LONGEST_ANSWER = 370;

    /**
     * Answers a question. Returns a rejected answer where only a language model could, and it is not known yet that these are the
     * resident's documents.
     */
    Mono<FoundAnswer> answer(EstateQuestion question, Mono<Clearance> clearance) {
        Enquiry bare = question.bare();
        if (!context.estates().allHave(owner)) {
            return quotation(bare)
                    .switchIfEmpty(Mono.defer(() -> inOtherWords(bare)))
                    .switchIfEmpty((documents.hasModel() ? clearance : Mono.<Clearance>empty())
                            .filterWhen(_ ->
                                    documents.related(bare, owner, vectorizer()).hasElements())
                            .map(_ -> FoundAnswer.REJECTED.withOwner(owner)));
        }
        return underNameOfEstate(question)
                .switchIfEmpty(Mono.defer(() -> documents
                        .answer(
                                bare,
                                owner,
                                vectorizer(),
                                clearance.map(cleared -> cleared.withReadable(
                                        item -> context.estates().mayBeRead(item, bare.text()))))
                        .map(this::labelled)))
                .switchIfEmpty(Mono.defer(() -> inOtherWords(bare)));
    }

    /**
     * A fact answers several questions at once, and one that only seems to follow up. An estate's or organisation's documents must do
     * the same, or a further owner's fact would answer in their place.
     */
    private Mono<FoundAnswer> inOtherWords(Enquiry enquiry) {
        List<String> clauses = Clauses.punctuated(enquiry.words());
        boolean standsAlone = enquiry.isFollowUp()
                && !EverydayQuestions.factsIn(enquiry.words()).isEmpty();
        if (owner.isEverybody()
                || enquiry.ticket() != null
                || !(standsAlone || (clauses.size() > 1 && !enquiry.isFollowUp()))) {
            return Mono.empty();
        }
        return Flux.fromIterable(clauses)
                .concatMap(clause -> quotation(Enquiry.of(clause, "")))
                .collectList()
                .filter(found ->
                        found.size() == clauses.size() && found.stream().noneMatch(FoundAnswer::isRejected))
                .map(found -> new FoundAnswer(
                        found.stream().map(FoundAnswer::text).distinct().collect(Collectors.joining("\n")),
                        found.stream().map(FoundAnswer::source).distinct().collect(Collectors.joining("、")),
                        false,
                        owner))
                .filter(joined -> joined.text().length() <= LONGEST_ANSWER);
    }

    /** Returns {@link FoundAnswer#UNSURE_PRICE} if the documents have a price for something that the question names. */
    Mono<FoundAnswer> unsurePrice(EstateQuestion question) {
        return owner.isEverybody()
                ? Mono.empty()
                : documents
                        .related(question.bare(), owner, vectorizer())
                        .filter(passage -> FoundAnswer.statesPrice(passage.text()))
                        .next()
                        .map(_ -> FoundAnswer.UNSURE_PRICE.withOwner(owner));
    }

    /** A document for several estates may have a row or a section for each. */
    private Mono<FoundAnswer> underNameOfEstate(EstateQuestion question) {
        Place estate = context.estates().known();
        return estate == null || owner.estate() != null || !context.directory().hasSeveralEstates()
                ? Mono.empty()
                : quotation(question.naming(estate.name()))
                        .filter(found -> context.estates().mentions(found.text() + found.source(), estate));
    }

    /** Returns a sure passage, without a language model. */
    Mono<FoundAnswer> quotation(Enquiry enquiry) {
        return documents.answer(enquiry, owner, vectorizer(), Mono.empty()).map(this::labelled);
    }

    /**
     * Names the estate in the source, so that the resident sees whose answer it is. WeChat's own mark for generated text exists only
     * for pushed messages, so that label is a part of the text too.
     */
    FoundAnswer labelled(FoundAnswer answer) {
        String estate = context.directory().nameOf(owner.estate());
        String source = answer.source().contains(estate)
                ? answer.source()
                : context.render("source-of", Map.of("name", estate, "note", answer.source()));
        return answer.isRejected()
                ? answer
                : answer.withSource(
                        answer.generated() ? context.render("generated-from", Map.of("note", source)) : source);
    }

    private TextVectorizer vectorizer() {
        return context.release().understanding().vectorizer();
    }
}
