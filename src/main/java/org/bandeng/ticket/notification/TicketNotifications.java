package org.bandeng.ticket.notification;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.history.StaffWaits;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.RatingParser;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.notification.AccountChannels;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.ChangeRule;
import org.bandeng.ticket.Confidentiality;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.chat.TicketFormatter;
import org.bandeng.ticket.chat.TicketLinks;
import org.bandeng.ticket.survey.Respondents;
import org.bandeng.ticket.survey.SurveyService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Sends a ticket's reporters the notices that {@link TicketChange} has chosen. Nobody is notified of their own actions. */
@Component
@RequiredArgsConstructor
class TicketNotifications {

    /** Notifications that include the rating request. */
    private static final Set<String> WITH_SURVEY = Set.of("resolved", "explained", "survey-again");

    private static final Set<String> NOTIFIED_BY_PHONE = Set.of("resolved", "explained", "withdrawn", "staff-message");

    /** Held back, these would arrive after the rating that they ask for. */
    private static final Set<String> ONLY_PUSHED = Set.of("survey-again", "unconfirmed");

    /** Their notes name a flat or give a colleague's reasons. */
    private static final Set<TicketAction> INTERNAL_NOTES =
            Set.of(TicketAction.RELOCATE, TicketAction.RECATEGORIZE, TicketAction.DECLINE);

    private final AccountChannels account;
    private final Outbox outbox;
    private final PublishedDialogs dialogs;
    private final StaffRepository staff;
    private final ResidentRepository residents;
    private final TicketRepository tickets;
    private final SurveyService surveys;
    private final Respondents respondents;
    private final Transcript transcript;
    private final StaffWaits waits;
    private final TicketFormatter formatter;
    private final TicketLinks links;
    private final PlaceRepository places;
    private final PriceNotifications prices;

    Mono<Void> send(TicketChange change) {
        TicketEvent event = change.event();
        Ticket ticket = change.after();
        // The reply to these names the new office and deadline.
        boolean isInReply = event.action() == TicketAction.PRIORITIZE || event.action() == TicketAction.RECATEGORIZE;
        Predicate<ResidentId> others = resident -> !isOwnAction(event, resident);
        return notifyReporters(ticket, event, change.toReporters(), others)
                .then(notifyReporters(
                        ticket, event, change.consequenceToReporters(), isInReply ? others : anybody -> true))
                .then(notifyReporters(
                        ticket, event, change.toFollowers(), resident -> !resident.equals(ticket.resident())))
                .then(tellOfRenaming(change))
                .then(
                        event.action() == TicketAction.RESOLVE
                                ? Mono.defer(() -> handBackUnlessWaiting(ticket, event))
                                : Mono.empty());
    }

    /** A place may have been renamed while its ticket had ended, which nobody was told. */
    private Mono<Void> tellOfRenaming(TicketChange change) {
        Ticket ticket = change.after();
        return Mono.just(ticket)
                .filter(any ->
                        ticket.status().isOpen() && !change.before().status().isOpen())
                .flatMap(tickets::lastOpenState)
                .filter(known -> !known.placeText().equals(ticket.placeText()))
                .flatMap(known -> notifyReporters(
                        ticket, change.event(), ChangeRule.PLACE_RENAMED.getReporterNotice(), anybody -> true));
    }

    /** The reporters hear once that the highest level is late, and not whenever its timer starts again, which may be at night. */
    private Mono<Boolean> isRepeated(TicketEvent event) {
        return !repeats(event)
                ? Mono.just(false)
                : tickets.history(event.ticket())
                        .filter(earlier -> earlier.version() < event.version())
                        .distinctUntilChanged(earlier -> Arrays.asList(
                                earlier.ticket().dueAt(),
                                earlier.ticket().assignee(),
                                earlier.ticket().office(),
                                earlier.ticket().status()))
                        .last()
                        .map(TicketNotifications::repeats);
    }

    private static boolean repeats(TicketEvent event) {
        return event.action() == TicketAction.OVERDUE
                && (event.ticket().allows(TicketAction.ACCEPT) || event.ticket().countsElapsedTime());
    }

    /** Returns the conversation to the bot, unless the resident has another unanswered request for staff. */
    private Mono<Void> handBackUnlessWaiting(Ticket ticket, TicketEvent resolution) {
        ResidentId resident = ticket.resident();
        return Flux.concat(
                        waits.find(resident).flatMap(wait -> outlasts(wait, resolution)),
                        transcript
                                .unanswered(resident)
                                .any(words -> dialogs.release().soundsLikeReport(words)),
                        transcript.hasUnreadWords(resident))
                .collectList()
                .filter(reasons -> !reasons.contains(true))
                .flatMap(none -> residents.handBack(resident))
                .then();
    }

    /**
     * A result answers the words on its ticket, a low rating of it, and the talk of the clerk who enters it. Nobody may have read the
     * rest, and whoever resolves many tickets at once has read nothing.
     */
    private Mono<Boolean> outlasts(StaffWaits.Wait wait, TicketEvent resolution) {
        if (resolution.cause() == ChangeReason.IN_BULK) {
            return Mono.just(true);
        }
        boolean answered =
                Objects.equals(wait.ticketId(), resolution.ticket().id().value())
                        || (resolution.actor().kind() == Actor.Kind.STAFF
                                && wait.isInTalkWith(resolution.actor().staff()));
        if (wait.isRequest() || answered) {
            return Mono.just(wait.isRequest());
        }
        return tickets.history(resolution.ticket())
                .filter(event -> event.action() == TicketAction.RATE)
                .all(rating -> Duration.between(rating.at(), wait.since()).abs().compareTo(KnownTicket.ONE_TURN) > 0);
    }

    private Mono<Void> notifyReporters(Ticket ticket, TicketEvent event, String notice, Predicate<ResidentId> chosen) {
        if (notice.isEmpty() || (account.onlyReplies() && ONLY_PUSHED.contains(notice))) {
            return Mono.empty();
        }
        return isRepeated(event)
                .filter(repeated -> !repeated)
                .flatMap(news -> Mono.justOrEmpty(
                                notice.equals(TicketChange.DISPATCHED)
                                                || event.action() == TicketAction.UNMERGE
                                                || event.cause() == ChangeReason.CARRIED_ON
                                        ? ticket.assignee()
                                        : event.actor().staff())
                        .flatMap(who -> name(who, ticket))
                        .defaultIfEmpty(ticket.office()))
                .flatMapMany(name -> weChatOf(event.actor().staff())
                        .flatMapMany(actor -> reporters(ticket, event, notice)
                                .filter(resident -> chosen.test(resident) && !resident.equals(actor.orElse(null)))
                                .flatMap(residents::find)
                                .filter(resident -> !resident.isErased() && shouldNotify(resident, notice))
                                .concatMap(resident -> places.directory()
                                        .zipWhen(
                                                _ -> prices.forReader(event, resident),
                                                (directory, shown) -> message(
                                                        ticket.asSeenBy(resident.id(), directory),
                                                        shown,
                                                        notice,
                                                        name,
                                                        resident,
                                                        directory))
                                        .flatMap(message -> outbox.put(
                                                isRoutine(notice, event) ? message.keepingReserve() : message)))))
                .then();
    }

    /** These leave the last of WeChat's five messages for the acceptance or the result. */
    private static boolean isRoutine(String notice, TicketEvent event) {
        return event.actor().kind() != Actor.Kind.STAFF
                && (notice.equals(TicketChange.DEADLINE_CHANGED) || notice.startsWith(TicketChange.DISPATCHED));
    }

    private Mono<Optional<ResidentId>> weChatOf(@Nullable StaffId who) {
        return Mono.justOrEmpty(who)
                .flatMap(staff::find)
                .map(member -> Optional.ofNullable(member.weChat()))
                .defaultIfEmpty(Optional.empty());
    }

    /** Returns whether to notify the resident. Residents without WeChat get a phone call, but only about the outcome. */
    private static boolean shouldNotify(Resident resident, String notice) {
        return !resident.openId().isCaller()
                || NOTIFIED_BY_PHONE.contains(notice) && resident.openId().isToldByPhone();
    }

    /**
     * Returns the recipients. Survey reminders skip those who have answered. A reopening skips the resident whose rating caused
     * it.
     */
    private Flux<ResidentId> reporters(Ticket ticket, TicketEvent event, String notice) {
        return switch (notice) {
            case "resolved", "explained" -> respondents.of(ticket, event);
            case "survey-again", "unconfirmed" -> surveys.nonRespondents(ticket.id());
            case "still-fixed" -> surveys.withoutDeclined(ticket.id(), respondents.of(ticket, event));
            case "reopened" ->
                event.cause() == ChangeReason.LOW_MARK
                        ? surveys.lastDissatisfied(ticket)
                                .map(Optional::of)
                                .defaultIfEmpty(Optional.empty())
                                .flatMapMany(knows ->
                                        tickets.reportersOf(ticket).filter(each -> !each.equals(knows.orElse(null))))
                        : tickets.reportersOf(ticket);
            case "staff-message" ->
                tickets.followerWroteLast(ticket)
                        .flatMapMany(all -> all ? tickets.reportersOf(ticket) : Flux.just(ticket.resident()));
            // Followers may not read a place that is not in the directory.
            case "relocated" -> ticket.place() == null ? Flux.just(ticket.resident()) : tickets.reportersOf(ticket);
            default -> tickets.reportersOf(ticket);
        };
    }

    private static boolean isOwnAction(TicketEvent event, ResidentId resident) {
        boolean first = event.ticket().resident().equals(resident);
        return switch (event.actor().kind()) {
            case RESIDENT -> first;
            // The acting neighbour is unknown. Skip all neighbours rather than notify one of their own action.
            case NEIGHBOUR -> !first;
            default -> false;
        };
    }

    private OutgoingMessage message(
            Ticket ticket,
            TicketEvent event,
            String notice,
            String staffName,
            Resident resident,
            PlaceDirectory directory) {
        Map<String, String> facts = variables(ticket, event, notice, staffName, resident);
        if (!wording(notice, event).equals(notice)) {
            facts.put(NoticeTemplates.WORDING, wording(notice, event));
        }
        boolean asks = WITH_SURVEY.contains(notice) && !resident.openId().isCaller();
        return OutgoingMessage.ofEvent(
                resident.id(),
                notice,
                facts,
                resident.writesEnglish()
                        ? englishText(
                                wording(notice, event),
                                formatter.inEnglish(directory).translate(facts, ticket),
                                asks)
                        : text(wording(notice, event), facts, asks),
                asks ? ratingChoices(ticket, resident) : Map.of(),
                ticket.id().value(),
                event.version(),
                resident.openId().isCaller());
    }

    /** Some events have their own words. They keep the name of their notice, by which an office has chosen the template. */
    private static String wording(String notice, TicketEvent event) {
        if (event.cause() == ChangeReason.CARRIED_ON) {
            return "carried-on";
        }
        OnHold hold = event.ticket().waiting();
        if (notice.equals("waiting-parts") && hold != null && hold.what() == OnHold.Reason.CONTRACTOR) {
            return "waiting-contractor";
        }
        if (repeats(event)) {
            return event.ticket().allows(TicketAction.ACCEPT) ? "still-unaccepted" : "still-unresolved";
        }
        if (event.action() != TicketAction.RELOCATE && notice.equals("relocated")) {
            return "place-renamed";
        }
        if (!notice.equals("reopened") || event.cause() != ChangeReason.UNDONE) {
            return notice;
        }
        return event.action() == TicketAction.UNMERGE ? "merge-undone" : "resolution-undone";
    }

    /**
     * Builds the text. The survey is part of the resolution notification, because WeChat allows only a few messages until the
     * resident writes again.
     */
    private String text(String notice, Map<String, String> facts, boolean asks) {
        NotificationTexts texts = dialogs.notices();
        String said = texts.render(notice, facts) + (asks ? "\n" + texts.render("survey", facts) : "");
        return facts.containsKey("page") ? said + "\n" + texts.render("page", facts) : said;
    }

    /** A note shows only where the Chinese notice has it, and where it is a colleague's words and not the status again. */
    private String englishText(String notice, Map<String, String> facts, boolean asks) {
        NotificationTexts texts = dialogs.notices();
        String note = facts.getOrDefault("note", "");
        if (!texts.render(notice, facts).contains(note) || note.startsWith(facts.get("ticket.status") + "（")) {
            facts.remove("note");
        }
        return texts.renderFilledLines(texts.inEnglish(notice, "english-update"), facts)
                + (asks ? "\n" + texts.render("english-survey", facts) : "");
    }

    private Map<String, String> ratingChoices(Ticket ticket, Resident resident) {
        List<String> english = dialogs.notices().words("english-rating").words();
        Map<String, String> choices = new LinkedHashMap<>();
        for (int score = 5; score >= 1; score--) {
            choices.put(
                    "rate:%s:%d:%d".formatted(ticket.number(), score, ticket.version()),
                    resident.writesEnglish() && score <= english.size()
                            ? english.get(score - 1)
                            : RatingParser.CAPTIONS.get(score));
        }
        return choices;
    }

    private Mono<String> name(StaffId id, Ticket ticket) {
        return staff.find(id).map(StaffMember::name).defaultIfEmpty(ticket.office());
    }

    private String noteFor(Resident resident, Ticket ticket, TicketEvent event) {
        return event.note().isEmpty()
                        || TicketVisibility.showsNotesTo(resident.id(), ticket, Confidentiality.of(dialogs.scripts()))
                ? event.note()
                : dialogs.notices().render("confidential-note", Map.of());
    }

    private Map<String, String> variables(
            Ticket ticket, TicketEvent event, String notice, String staffName, Resident resident) {
        Map<String, String> facts = formatter.forResidents().notificationVariables(ticket);
        facts.put("ticket.status", TicketFormatter.status(ticket, dialogs.notices()));
        facts.put("staff.name", staffName);
        facts.put(
                "note",
                notice.equals(TicketChange.DEADLINE_CHANGED)
                                || event.cause() == ChangeReason.UNDONE
                                || event.cause() == ChangeReason.CARRIED_ON
                        ? formatter.forResidents().statusWithDeadline(ticket, dialogs.notices())
                        : INTERNAL_NOTES.contains(event.action()) ? "" : noteFor(resident, ticket, event));
        facts.put("time", formatter.timestamp(event.at()));
        if (!ticket.urgent() && !Confidentiality.of(dialogs.scripts()).covers(ticket)) {
            facts.put(NoticeTemplates.QUOTABLE, "true");
        }
        if (resident.id().equals(ticket.resident()) && !resident.openId().isCaller()) {
            links.pageOf(ticket).ifPresent(page -> facts.put("page", page));
        }
        return facts;
    }
}
