package org.bandeng.setup.settings.web;

import java.time.Clock;
import java.time.LocalDateTime;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.inbox.PassageSuggestions;
import org.bandeng.inbox.UnansweredQuestions;
import org.bandeng.knowledge.DocumentSource;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.OfficeAnswers;
import org.bandeng.nlu.question.Faq;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Lists the questions that the bot could not answer. One leaves the list as soon as the office has an answer for it. */
@Component
@RequiredArgsConstructor
class UnansweredSection {

    private static final int SHOWN = 50;

    private final UnansweredQuestions questions;
    private final PassageSuggestions suggestions;
    private final DocumentSource documents;
    private final PublishedDialogs dialogs;
    private final OfficeSettings office;
    private final Clock clock;

    Mono<Void> populate(StaffUser user, Model model) {
        return questions
                .recent(user)
                .publishOn(Schedulers.boundedElastic())
                .filterWhen(asked -> isStillOpen(asked.words()))
                .collectList()
                .map(UnansweredQuestions::group)
                .map(groups -> groups.stream().limit(SHOWN).toList())
                .doOnNext(groups -> model.addAttribute("groups", groups)
                        .addAttribute(
                                "suggestedPassages",
                                Flux.fromIterable(groups)
                                        .concatMap(group -> suggestions.forQuestion(
                                                group.latest().words()))
                                        .collectMap(PassageSuggestions.Suggestion::question))
                        .addAttribute("days", UnansweredQuestions.PERIOD.toDays()))
                .then();
    }

    private Mono<Boolean> isStillOpen(String question) {
        DialogRelease release = dialogs.release();
        LocalDateTime now = LocalDateTime.now(clock);
        boolean written = release.answer(question, release.variables(office, null, now))
                        .filter(Faq.Entry::own)
                        .isPresent()
                || new OfficeAnswers(office, release, now).to(question).isPresent();
        return written
                ? Mono.just(false)
                : documents
                        .answer(
                                Enquiry.of(question, ""),
                                release.understanding().vectorizer(),
                                Mono.empty())
                        .filter(answer -> !answer.isRejected())
                        .hasElement()
                        .map(found -> !found);
    }
}
