package org.bandeng.setup.settings.web;

import java.time.Clock;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.LocalFacts;
import org.bandeng.community.Owner;
import org.bandeng.community.OwnerRepository;
import org.bandeng.community.Owners;
import org.bandeng.community.Place;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.inbox.PassageSuggestions;
import org.bandeng.inbox.UnansweredQuestions;
import org.bandeng.knowledge.DocumentSource;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.FoundAnswer;
import org.bandeng.knowledge.NamedOwners;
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
    private final OwnerRepository owners;
    private final Clock clock;

    Mono<Void> populate(StaffUser user, Model model) {
        return questions
                .recent(user)
                .publishOn(Schedulers.boundedElastic())
                .filterWhen(asked -> owners.current().flatMap(all -> isStillOpen(asked, all)))
                .collectList()
                .map(UnansweredQuestions::group)
                .map(groups -> groups.stream().limit(SHOWN).toList())
                .doOnNext(groups -> model.addAttribute("groups", groups)
                        .addAttribute(
                                "suggestedPassages",
                                Flux.fromIterable(groups)
                                        .concatMap(group -> suggestions
                                                .forQuestion(
                                                        group.latest().words(),
                                                        group.latest().estate().estate())
                                                .map(found -> Map.entry(group.latest(), found)))
                                        .collectMap(Map.Entry::getKey, Map.Entry::getValue))
                        .addAttribute("days", UnansweredQuestions.PERIOD.toDays()))
                .then();
    }

    private Mono<Boolean> isStillOpen(UnansweredQuestions.Asked asked, Owners all) {
        DialogRelease release = dialogs.release();
        Place estate = all.placeWithId(asked.estate().estate());
        NamedOwners names = new NamedOwners(release, all);
        LocalFacts facts = new LocalFacts(office, all, estate);
        LocalDateTime now = LocalDateTime.now(clock);
        List<Owner> near = all.at(facts.place());
        Set<Faq.Entry> own = near.stream()
                .flatMap(owner -> names.entries().getOrDefault(owner, Set.of()).stream())
                .collect(Collectors.toSet());
        List<String> wordings = Stream.of(asked.words(), names.withoutEstate(asked.words()))
                .distinct()
                .toList();
        boolean written = wordings.stream()
                .anyMatch(question -> release.understanding()
                                .findFaqEntry(question, own)
                                .filter(Faq.Entry::own)
                                .flatMap(entry -> DialogRelease.filled(entry, release.variables(facts, null, now)))
                                .isPresent()
                        || new OfficeAnswers(facts, release, now).to(question).isPresent());
        return written
                ? Mono.just(false)
                : Flux.fromIterable(near)
                        .concatMap(owner -> documents.answer(
                                Enquiry.of(wordings.getLast(), ""),
                                owner,
                                release.understanding().vectorizer(),
                                Mono.empty()))
                        .all(FoundAnswer::isRejected);
    }
}
