package org.bandeng.conversation;

import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.OpenId;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.inbound.TurnAdmission;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Interprets some of the scripts' examples soon after the start, and carries nothing out. A burst would otherwise meet places that
 * are not indexed and code that is not compiled.
 */
@Component
@RequiredArgsConstructor
class WarmUp {

    private static final int EXAMPLES_PER_SCRIPT = 12;

    /** Compiled code belongs to the JVM, however many programs run in it. */
    private static final AtomicBoolean DONE = new AtomicBoolean();

    private static final Resident NOBODY =
            new Resident(new ResidentId(0), new OpenId("nobody"), "", true, null, "", null, false, false, false);

    private final PublishedDialogs dialogs;
    private final PlaceRepository places;
    private final MessageContexts contexts;
    private final TurnPlanner planner;
    private final TurnAdmission turns;

    @Scheduled(initialDelayString = "10s")
    Mono<Void> run() {
        return places.directory()
                .filter(directory -> !DONE.getAndSet(true))
                .flatMapIterable(this::reports)
                .takeWhile(report -> !turns.isBusy())
                .concatMap(report -> contexts.of(
                                NOBODY,
                                StoredConversation.EMPTY,
                                new InboundMessage.Content.Text(report, ""),
                                0,
                                null,
                                InboundMessageWriter.Subjects.NONE)
                        .publishOn(Schedulers.boundedElastic())
                        .flatMap(context -> planner.plan(context, false)))
                .then();
    }

    private List<String> reports(PlaceDirectory directory) {
        Iterator<Place> units = directory.ofKind(Place.Kind.UNIT).iterator();
        return dialogs.scripts().ticketScripts().stream()
                .flatMap(script -> script.head().examples().stream().limit(EXAMPLES_PER_SCRIPT))
                .map(example -> units.hasNext() ? units.next().fullName() + "，" + example : example)
                .toList();
    }
}
