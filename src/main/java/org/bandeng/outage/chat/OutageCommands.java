package org.bandeng.outage.chat;

import static org.bandeng.conversation.command.ChatCommand.Flag.SPOKEN;

import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Announcements;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Utility;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.dialog.Candidate;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.reading.OutageOffer;
import org.bandeng.notification.Notice;
import org.bandeng.outage.Outage;
import org.bandeng.outage.OutageNotices;
import org.bandeng.outage.OutageSource;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Words the answers that the notices of outages give. */
@Component
@RequiredArgsConstructor
public class OutageCommands implements ChatFeature {

    private static final String MENTION = "outage-mention";
    static final String LIST = "outage-list";

    /** More do not fit into one reply. */
    private static final int MOST_LISTED = 4;

    private final OutageSource outages;
    private final OutageNotices notices;
    private final Clock clock;

    private record Enquiry(Utility utility, Candidate named) {
        @Nullable PlaceId place() {
            return idOf(named);
        }
    }

    private static @Nullable PlaceId idOf(Candidate place) {
        return place.value().isEmpty() ? null : new PlaceId(Long.parseLong(place.value()));
    }

    @Override
    public List<ChatCommand> commands() {
        return List.of(ChatCommand.of(LIST, (arguments, context) -> list(new Candidate("", ""), context), SPOKEN));
    }

    /** Returns empty if no notice applies and the command needs one. */
    Mono<Notice> reply(GeneralCommand.Outage command, MessageContext context) {
        Utility utility = command.utility();
        if (utility == null) {
            return command.kind() == GeneralCommand.Outage.Kind.LIST
                    ? list(command.place(), context)
                    : current(outage ->
                                    outage.terms().touches(placeMeant(command.place(), context), context.directory()))
                            .next()
                            .flatMap(any -> list(command.place(), context));
        }
        Enquiry enquiry = new Enquiry(utility, command.place());
        return switch (command.kind()) {
            case ASK -> ask(enquiry, context);
            case ASK_IF_ANNOUNCED -> answer(enquiry, context);
            case REPORT -> explainOnce(enquiry, context);
            case PLACED -> explain(enquiry, running(enquiry, context), context);
            case MENTION -> mention(enquiry, context);
            case MENTION_OR_DENY -> mentionOrDeny(enquiry, context);
            case LIST, LIST_IF_ANNOUNCED -> list(command.place(), context);
        };
    }

    private Mono<Notice> ask(Enquiry enquiry, MessageContext context) {
        Notice none = Notice.of(enquiry.named.name().isEmpty() ? "outage-none" : "outage-none-there")
                .with("place", enquiry.named.name());
        return answer(enquiry, context)
                .switchIfEmpty(documentOr(none, "outage-document", context)
                        .map(reply -> offeringTicket(reply, enquiry, context)));
    }

    /** An uploaded notice is a notice too. Returns empty if the documents disagree, so that staff get the message. */
    private static Mono<Notice> documentOr(Notice denial, String quotation, MessageContext context) {
        MessageContext.Understood read = context.understood();
        return read.hasRejectedAnswerTo(read.text())
                ? Mono.empty()
                : Mono.just(read.answerTo(read.text())
                        .map(found -> Notice.of(quotation)
                                .with("summary", found.text())
                                .with("note", found.source()))
                        .orElse(denial));
    }

    private Mono<Notice> answer(Enquiry enquiry, MessageContext context) {
        return tell("outage-answer", near(enquiry, context), context)
                .map(reply -> offeringTicket(reply, enquiry, context));
    }

    /** Whoever reports again after the notice wants a ticket. */
    private Mono<Notice> explainOnce(Enquiry enquiry, MessageContext context) {
        Flux<Outage> untold = running(enquiry, context)
                .filterWhen(outage ->
                        outages.hasEnquiredDuring(outage, context.sender()).map(again -> !again));
        return explain(enquiry, untold, context);
    }

    private Mono<Notice> explain(Enquiry enquiry, Flux<Outage> cause, MessageContext context) {
        return tell("outage-explained", cause, context).map(reply -> offeringTicket(reply, enquiry, context));
    }

    /** Returns the running outages that cover the whole place. The first alone may name too early an end. */
    private Flux<Outage> running(Enquiry enquiry, MessageContext context) {
        return near(enquiry, context)
                .filter(outage -> outage.stageAt(clock.instant()) == Outage.Stage.RUNNING
                        && outage.terms().covers(enquiry.place(), context.directory()));
    }

    private Mono<Notice> mention(Enquiry enquiry, MessageContext context) {
        return tell(MENTION, near(enquiry, context), context)
                .map(reply -> reply.with("text", notices.text(enquiry.utility, "advice")));
    }

    private Mono<Notice> mentionOrDeny(Enquiry enquiry, MessageContext context) {
        Notice none = Notice.of("outage-unannounced").with("title", notices.text(enquiry.utility, "title"));
        return mention(enquiry, context).switchIfEmpty(documentOr(none, "outage-document-mention", context));
    }

    Mono<Notice> list(Candidate asked, MessageContext context) {
        boolean named = idOf(asked) != null;
        PlaceId place = placeMeant(asked, context);
        return tell(LIST, current(outage -> outage.terms().touches(place, context.directory())), context)
                .defaultIfEmpty(Notice.of(named ? "outage-list-empty-there" : "outage-list-empty")
                        .with("place", asked.name()));
    }

    /** Without a name it is the resident's home, or else the estate that they have spoken of. */
    private static @Nullable PlaceId placeMeant(Candidate asked, MessageContext context) {
        Place estate =
                context.directory().hasSeveralEstates() ? context.reader().estate() : null;
        return Stream.of(idOf(asked), context.resident().home(), estate == null ? null : estate.id())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private Flux<Outage> near(Enquiry enquiry, MessageContext context) {
        return current(outage -> outage.terms().utility() == enquiry.utility
                && outage.terms().touches(enquiry.place(), context.directory()));
    }

    /** Reads all rows first, because the turn's transaction has one connection. */
    private Flux<Outage> current(Predicate<Outage> wanted) {
        return outages.current().filter(wanted).collectList().flatMapIterable(all -> all);
    }

    /** Lists outages, and remembers to tell the sender of their changes and their end. Returns empty if there are none. */
    private Mono<Notice> tell(String name, Flux<Outage> found, MessageContext context) {
        return found.take(MOST_LISTED)
                .concatMap(outage ->
                        outages.addEnquirer(outage.id(), context.sender()).thenReturn(outage))
                .collectList()
                .filter(all -> !all.isEmpty())
                .map(all -> Notice.of(name)
                        .with("name", senders(all))
                        .with(
                                "list",
                                all.stream().map(each -> line(each, all.size())).toList()));
    }

    private String senders(List<Outage> listed) {
        return listed.stream()
                .map(outage -> outage.sender().isEmpty()
                        ? notices.text(Notice.of(Announcements.UNNAMED_SENDER))
                        : outage.sender())
                .distinct()
                .collect(Collectors.joining("、"));
    }

    private String line(Outage outage, int among) {
        Notice line = notices.notice("outage-line", outage);
        return notices.text(among == 1 ? line : line.with("summary", ""));
    }

    private Notice offeringTicket(Notice reply, Enquiry enquiry, MessageContext context) {
        return reply.with("title", notices.text(enquiry.utility, "title"))
                .with("text", notices.text(enquiry.utility, "advice"))
                .asking(OutageOffer.question(
                        enquiry.utility, enquiry.named, context.release().notices()));
    }
}
