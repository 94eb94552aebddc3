package org.bandeng.studio;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.activity.Activity;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.conversation.command.ChatQuestionStore;
import org.bandeng.knowledge.DocumentSource;
import org.bandeng.knowledge.document.QuotedDocuments;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.outage.Outage;
import org.bandeng.outage.OutageSource;
import org.bandeng.publishing.DialogRelease;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Keeps in memory what the database holds beside tickets: a story's outages, documents and features, and their open question. */
final class SimulatedOffice implements OutageSource, ChatFeature, ChatQuestionStore {

    private static final Duration OUTAGE_LASTS = Duration.ofHours(6);

    private final List<Outage> outages = new ArrayList<>();
    private final Set<Long> enquired = new HashSet<>();
    private final List<ChatQuestion> questions = new ArrayList<>();
    private final Map<String, String> features;
    private final DocumentSource documents;
    private Instant now;

    SimulatedOffice(Story.Office office, DialogRelease release, PlaceDirectory directory, Instant start) {
        this.features = office.features();
        this.documents = new QuotedDocuments(office.documents());
        this.now = start;
        office.outages().forEach((utility, where) -> {
            List<Place> places = release.placeIn(where, directory).places();
            Outage.Terms terms = new Outage.Terms(
                    utility, places.stream().map(Place::id).toList(), start, start.plus(OUTAGE_LASTS), "");
            outages.add(new Outage(outages.size() + 1L, Activity.Status.OPEN, where, "", terms, ""));
        });
    }

    void setTime(Instant time) {
        now = time;
    }

    DocumentSource documents() {
        return documents;
    }

    @Override
    public List<ChatCommand> commands() {
        return features.entrySet().stream()
                .map(feature -> ChatCommand.learned(
                        feature.getKey(), (arguments, context) -> Mono.just(Notice.of(feature.getValue()))))
                .toList();
    }

    @Override
    public Flux<Outage> current() {
        return Flux.fromIterable(outages).filter(outage -> outage.isCurrentAt(now));
    }

    @Override
    public Mono<Void> addEnquirer(long id, ResidentId resident) {
        return Mono.fromRunnable(() -> enquired.add(id));
    }

    @Override
    public Mono<Boolean> hasEnquiredDuring(Outage outage, ResidentId resident) {
        return Mono.just(enquired.contains(outage.id()));
    }

    /** Only the next message can answer a question here, so finding it closes it. */
    @Override
    public Flux<AskedQuestion> findOpen(MessageContext context) {
        List<ChatQuestion> open = List.copyOf(questions);
        questions.clear();
        return Flux.fromIterable(open).map(question -> new AskedQuestion(Long.MAX_VALUE, question, now, true));
    }

    @Override
    public Mono<Void> add(MessageContext context, ChatQuestion question) {
        return Mono.fromRunnable(() -> questions.add(question));
    }

    @Override
    public Mono<Void> close(MessageContext context, String command, long subject) {
        return Mono.fromRunnable(questions::clear);
    }

    /** A story has no inbox to hide from. */
    @Override
    public Mono<Void> seal(MessageContext context) {
        return Mono.empty();
    }
}
