package org.bandeng.ticket.chat;

import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ParkingDetails;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.Arrival;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.RatingParser;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Confidentiality;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.PriorityService;
import org.bandeng.ticket.SharedTickets;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketCorrections;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.issue.SimilarTickets;
import org.bandeng.ticket.notification.EmergencyAlerts;
import org.bandeng.ticket.routing.EnquiryRoutes;
import org.bandeng.ticket.staff.ComplaintMarks;
import org.bandeng.ticket.survey.SurveyService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Executes dialog actions. Their changes are stored with the turn. */
@Component
@RequiredArgsConstructor
class TicketActionExecutor implements DialogActionExecutor {

    private static final int TICKETS_SHOWN = 8;

    private final TicketService ticketService;
    private final TicketCorrections ticketCorrections;
    private final TicketRelations relations;
    private final SharedTickets shared;
    private final ResidentActions residentActions;
    private final TicketRepository tickets;
    private final SimilarTickets similarTickets;
    private final SurveyService surveys;
    private final ResidentRepository residents;
    private final Attachments attachments;
    private final EmergencyAlerts alerts;
    private final StaffRepository staff;
    private final AssigneeCommands assigneeCommands;
    private final TicketFormatter formatter;
    private final PriorityService priorities;
    private final ComplaintMarks complaints;
    private final PhoneQuestion phoneQuestion;
    private final Clock clock;
    private final Map<Class<?>, DialogActionExecutor> executors = executors();

    @Override
    public Mono<Input.Outcome> execute(DialogAction action, MessageContext context) {
        return Mono.defer(() -> Objects.requireNonNull(
                        executors.get(action.getClass()), () -> "Nobody carries out " + action.getClass())
                .execute(action, context));
    }

    private Map<Class<?>, DialogActionExecutor> executors() {
        return Map.ofEntries(
                on(DialogAction.FindTickets.class, (all, context) -> find(context)),
                on(DialogAction.Work.class, (work, context) -> assigneeCommands.execute(work, context)),
                on(
                        DialogAction.OpenTicket.class,
                        (open, context) -> open(open, context).map(Input.Outcome::of)),
                values(DialogAction.FindTicket.class, this::findOne),
                values(DialogAction.FindSimilar.class, this::similar),
                values(DialogAction.Join.class, this::join),
                values(
                        DialogAction.AddToTicket.class,
                        (add, context) -> applyWithNote(add.ticket(), TicketAction.ADD, add.note(), context)),
                values(
                        DialogAction.Urge.class,
                        (urge, context) -> applyWithNote(urge.ticket(), TicketAction.URGE, urge.note(), context)),
                values(DialogAction.Reopen.class, this::reopen),
                values(DialogAction.LocateTicket.class, this::locate),
                values(DialogAction.Withdraw.class, this::withdraw),
                values(DialogAction.Rate.class, (action, context) -> residentActions.rate(action, context)),
                values(DialogAction.Prioritize.class, this::prioritize),
                values(DialogAction.RaiseAlarm.class, this::raiseAlarm),
                values(DialogAction.LowerAlarm.class, this::lowerAlarm),
                values(
                        DialogAction.Recategorize.class,
                        (action, context) -> attempt(
                                action.ticket(), "changed", context, ticket -> recategorize(ticket, action, context))),
                values(DialogAction.ReplaceCategory.class, this::replaceCategory),
                silent(DialogAction.KeepWords.class, this::keepWords),
                values(DialogAction.NoteParking.class, this::noteParking),
                values(DialogAction.RetractRating.class, this::retractRating),
                values(DialogAction.Merge.class, this::merge),
                values(DialogAction.Complain.class, this::complain),
                values(DialogAction.Restore.class, this::restore),
                silent(DialogAction.DeclineSurvey.class, (action, context) -> residentActions.decline(action, context)),
                silent(DialogAction.Remark.class, (action, context) -> residentActions.remark(action, context)),
                silent(
                        DialogAction.HandOver.class,
                        (action, context) -> action.mayBeChatter()
                                ? residents.passOn(context.sender())
                                : residents.handOver(context.sender())),
                silent(DialogAction.HandBack.class, (action, context) -> residentActions.handBack(context)),
                silent(DialogAction.MoveAway.class, (action, context) -> residentActions.moveAway(context)),
                silent(DialogAction.BindHome.class, (action, context) -> residentActions.bindHome(action, context)),
                silent(
                        DialogAction.SaveContact.class,
                        (action, context) -> residentActions.saveContact(action, context)));
    }

    private static <A> Map.Entry<Class<?>, DialogActionExecutor> on(
            Class<A> type, BiFunction<A, MessageContext, Mono<Input.Outcome>> executor) {
        return Map.entry(type, (action, context) -> executor.apply(type.cast(action), context));
    }

    private <A> Map.Entry<Class<?>, DialogActionExecutor> values(
            Class<A> type, BiFunction<A, MessageContext, Mono<Map<String, String>>> executor) {
        return on(
                type,
                (action, context) -> executor.apply(action, context)
                        .flatMap(this::withStanding)
                        .map(Input.Outcome::of));
    }

    private static <A> Map.Entry<Class<?>, DialogActionExecutor> silent(
            Class<A> type, BiFunction<A, MessageContext, Mono<?>> executor) {
        return on(type, (action, context) -> executor.apply(action, context).thenReturn(Input.Outcome.of(Map.of())));
    }

    private Mono<Map<String, String>> findOne(DialogAction.FindTicket one, MessageContext context) {
        return findReportedOrFollowed(one.ticket(), context)
                .flatMap(ticket -> withTold(ticket, context))
                .defaultIfEmpty(Map.of());
    }

    private Mono<Map<String, String>> withTold(Ticket ticket, MessageContext context) {
        return (ticket.urgent() ? alerts.reachesStaff(ticket) : Mono.just(false))
                .map(told -> with(scriptVariables(ticket, context), "ticket.told", String.valueOf(told)));
    }

    /** Completes a ticket's script variables with those that need a query. Other values pass unchanged. */
    Mono<Map<String, String>> withStanding(Map<String, String> values) {
        return Mono.justOrEmpty(TicketNumber.parse(values.getOrDefault("ticket.number", "")))
                .flatMap(number -> tickets.standing(number, clock.instant()))
                .flatMap(standing -> Mono.justOrEmpty(standing.assignee())
                        .flatMap(staff::find)
                        .map(member -> with(values, "ticket.assignee", member.name()))
                        .defaultIfEmpty(values)
                        .map(named -> with(named, "ticket.late", String.valueOf(standing.late()))))
                .defaultIfEmpty(values);
    }

    /** Tries a change, which is empty if it does not apply. The flag in the outcome says whether it did. */
    private Mono<Map<String, String>> attempt(
            String number, String flag, MessageContext context, Function<Ticket, Mono<Ticket>> change) {
        return findReportedOrFollowed(number, context)
                .delayUntil(ticket -> attach(ticket, context))
                .flatMap(ticket -> change.apply(ticket)
                        .map(changed -> with(scriptVariables(changed, context), flag, "true"))
                        .switchIfEmpty(tickets.find(ticket.id())
                                .map(same -> with(scriptVariables(same, context), flag, "false"))))
                .defaultIfEmpty(Map.of(flag, "false"));
    }

    /** If the priority stays, the words are still added to the ticket. */
    private Mono<Map<String, String>> prioritize(DialogAction.Prioritize action, MessageContext context) {
        return attempt(
                action.ticket(),
                "changed",
                context,
                ticket -> priorities.makeForToday(
                        ticket.number(), actor(ticket, context), words(ticket, action.note(), context)));
    }

    private Mono<Map<String, String>> raiseAlarm(DialogAction.RaiseAlarm action, MessageContext context) {
        return attempt(
                action.ticket(), "changed", context, ticket -> priorities.raiseAlarm(ticket.number(), action.note()));
    }

    private Mono<Map<String, String>> lowerAlarm(DialogAction.LowerAlarm action, MessageContext context) {
        return attempt(
                action.ticket(),
                "changed",
                context,
                ticket -> isReporter(ticket, context)
                        ? priorities.lowerAlarm(ticket.number(), action.note())
                        : Mono.empty());
    }

    private Mono<Map<String, String>> noteParking(DialogAction.NoteParking action, MessageContext context) {
        ParkingDetails said = new ParkingDetails(action.plate(), action.bay(), action.charger());
        return attempt(
                action.ticket(),
                "changed",
                context,
                ticket -> isReporter(ticket, context)
                        ? ticketCorrections.noteParking(
                                ticket.number(), said, action.adds(), words(ticket, action.note(), context))
                        : addWords(ticket, action.note(), context));
    }

    private Mono<Map<String, String>> reopen(DialogAction.Reopen again, MessageContext context) {
        return applyWithNote(again.ticket(), TicketAction.REOPEN, again.note(), context)
                .delayUntil(values -> Mono.justOrEmpty(TicketNumber.parse(again.ticket()))
                        .filter(any -> "true".equals(values.get("reopened")))
                        .flatMap(number -> surveys.answerNotFixed(context.sender(), number, again.note())));
    }

    private Mono<Map<String, String>> retractRating(DialogAction.RetractRating action, MessageContext context) {
        return attempt(
                action.ticket(),
                "retracted",
                context,
                ticket -> surveys.retract(
                                context.sender(),
                                ticket.id(),
                                ResidentActions.versionSeen(context),
                                action.withoutNew() ? "" : action.note())
                        .flatMap(unrated -> action.withoutNew()
                                ? leaveUnrated(unrated, action.note(), context)
                                : Mono.just(unrated)));
    }

    private Mono<Ticket> leaveUnrated(Ticket ticket, String words, MessageContext context) {
        return surveys.leaveUnrated(ticket)
                .delayUntil(unrated ->
                        RatingParser.onlyTakesBack(words) ? Mono.empty() : addWords(unrated, words, context));
    }

    private Mono<Map<String, String>> merge(DialogAction.Merge action, MessageContext context) {
        return attempt(
                action.ticket(),
                "changed",
                context,
                ticket -> Mono.justOrEmpty(TicketNumber.parse(action.duplicate()))
                        .flatMap(duplicate -> relations.mergeByReporter(duplicate, ticket.number(), context.sender())));
    }

    private Mono<Ticket> addWords(Ticket ticket, String words, MessageContext context) {
        return words.isBlank() || !ticket.allows(TicketAction.ADD)
                ? Mono.empty()
                : ticketService.change(ticket.number(), command(ticket, TicketAction.ADD, words, context));
    }

    /** A follower cannot change the reporter's text or category, so their words are an addition. */
    private Mono<Ticket> recategorize(Ticket ticket, DialogAction.Recategorize action, MessageContext context) {
        if (!isReporter(ticket, context)) {
            return addWords(ticket, action.note(), context).then(Mono.empty());
        }
        boolean other = !action.category().isEmpty() && !action.category().equals(ticket.category());
        return (action.note().isBlank()
                        ? Mono.empty()
                        : ticketCorrections.correctText(ticket.number(), words(ticket, action.note(), context)))
                .then(
                        other
                                ? ticketCorrections.recategorizeByReporter(
                                        ticket.number(), action.category(), action.title())
                                : Mono.empty());
    }

    /** A withdrawn ticket gets no further event. Staff read that complaint in the conversation. */
    private Mono<Map<String, String>> complain(DialogAction.Complain complaint, MessageContext context) {
        return findReportedOrFollowed(complaint.ticket(), context)
                .delayUntil(ticket -> attach(ticket, context))
                .flatMap(ticket -> {
                    TicketAction action = ticket.status().isOpen() ? TicketAction.URGE : TicketAction.ADD;
                    TicketCommand command =
                            command(ticket, action, complaint.note(), context).because(ChangeReason.COMPLAINT);
                    return ticket.allows(action) ? change(ticket, command, context) : Mono.just(ticket);
                })
                .delayUntil(ticket -> complaints.mark(ticket.id()))
                .map(ticket -> scriptVariables(ticket, context))
                .defaultIfEmpty(Map.of());
    }

    private Mono<Map<String, String>> restore(DialogAction.Restore restore, MessageContext context) {
        return findReportedOrFollowed(restore.ticket(), context)
                .flatMap(ticket -> {
                    boolean withdrawn = isReporter(ticket, context) && ticket.allows(TicketAction.RESTORE);
                    return withdrawn && ticket.isRestorableByReporter(clock.instant())
                            ? ticketService
                                    .change(ticket.number(), TicketCommand.of(TicketAction.RESTORE, Actor.RESIDENT, ""))
                                    .map(restored -> with(scriptVariables(restored, context), "restored", "true"))
                            : Mono.just(with(
                                    scriptVariables(ticket, context), "restored", withdrawn ? "too-late" : "false"));
                })
                .defaultIfEmpty(Map.of("restored", "false"));
    }

    private Mono<Map<String, String>> open(DialogAction.OpenTicket open, MessageContext context) {
        Optional<Place> place = place(open.place(), context)
                .or(() -> EnquiryRoutes.compoundAsked(
                        open.category(),
                        open.summary(),
                        context.reader().estate() == null
                                ? context.home()
                                : context.reader().estate(),
                        context.directory()));
        NewTicket ticket = new NewTicket(
                context.resident().id(),
                open.category(),
                open.title(),
                open.summary().strip(),
                open.words().strip(),
                place.map(Place::id).orElse(null),
                open.placeText(),
                open.urgent(),
                open.today());
        return reporter(context)
                .flatMap(actor -> ticketService.open(ticket, actor))
                .flatMap(opened -> attach(opened, context)
                        .then(Mono.defer(
                                () -> opened.countsElapsedTime() ? alerts.willReachStaff(opened) : Mono.just(false)))
                        .map(told -> with(scriptVariables(opened, context), "ticket.told", String.valueOf(told)))
                        .zipWhen(
                                values -> phoneQuestion.isDue(opened),
                                (values, due) -> with(values, "ticket.needs_phone", String.valueOf(due)))
                        .zipWith(
                                Arrival.current().map(Arrival::hasRecentMedia).defaultIfEmpty(false),
                                (values, sent) -> sent ? with(values, HAS_PICTURE, "true") : values)
                        .flatMap(values -> takePictures(opened, context)
                                .map(moved -> with(values, NOTICE, "picture-moved"))
                                .defaultIfEmpty(values)));
    }

    /** A photo that came just before this report was taken for one of an earlier ticket. Empty if there is none. */
    private Mono<Long> takePictures(Ticket opened, MessageContext context) {
        if (!context.subjects().tickets() || opened.urgent() || opened.words().isEmpty()) {
            return Mono.empty();
        }
        return Arrival.current()
                .map(Arrival::hasRecentMedia)
                .defaultIfEmpty(true)
                .filter(recent -> recent)
                .flatMapMany(recent -> tickets.reportedOrFollowedBy(opened.resident(), TICKETS_SHOWN))
                .filter(earlier -> !earlier.id().equals(opened.id()))
                .map(earlier -> earlier.id().value())
                .collectList()
                .filter(earlier -> !earlier.isEmpty())
                .flatMap(earlier -> attachments.movePicturesToReport(
                        opened.resident(), earlier, opened.words(), opened.id().value()))
                .filter(moved -> moved > 0);
    }

    /** Returns the reporting actor. Stewards on patrol use the same dialogs as residents. */
    private Mono<Actor> reporter(MessageContext context) {
        // A turn without a message has not looked up who the resident is.
        boolean maybeStaff = context.subjects().staff() || context.messageId() == 0;
        return (maybeStaff ? staff.findByResident(context.resident().id()) : Mono.<StaffMember>empty())
                .map(member -> Actor.steward(member.id()))
                .defaultIfEmpty(Actor.RESIDENT);
    }

    static Optional<Place> place(String id, MessageContext context) {
        return id.isEmpty() ? Optional.empty() : context.directory().place(new PlaceId(Long.parseLong(id)));
    }

    private Mono<Void> attach(Ticket ticket, MessageContext context) {
        // After a timeout, the report's last message is the one that got the question.
        long message = context.messageId() == 0 ? context.before().pendingMessageId() : context.messageId();
        return attachments.attach(context.sender(), message, ticket.id().value());
    }

    /** Returns the ticket's script variables. */
    Map<String, String> scriptVariables(Ticket ticket, MessageContext context) {
        Ticket seen = ticket.asSeenBy(context.resident().id(), context.directory());
        Map<String, String> values = forResident(context)
                .scriptVariables(
                        seen, context.release().notices(), context.owners().organisations());
        return context.isEnglish() ? formatter.inEnglish(context.directory()).translate(values, seen) : values;
    }

    private TicketFormatter forResident(MessageContext context) {
        return formatter.forResidents().withNameMask(context.reader()::mask);
    }

    private Mono<Map<String, String>> similar(DialogAction.FindSimilar similar, MessageContext context) {
        return Mono.justOrEmpty(place(similar.place(), context))
                .flatMap(place -> similarTickets.find(
                        context.resident().id(),
                        similar.category(),
                        place,
                        context.directory(),
                        similar.words(),
                        context.reader().understanding().analyses()))
                .map(ticket -> Map.of(
                        "similar.number",
                        ticket.number().toString(),
                        "similar.line",
                        context.isEnglish()
                                ? scriptVariables(ticket, context).getOrDefault("ticket.line", "")
                                : formatter
                                        .forResidents()
                                        .lineForNeighbour(
                                                ticket,
                                                placeOf(ticket, context)
                                                        .map(Place::fullName)
                                                        .orElse(""),
                                                context.release())))
                .defaultIfEmpty(Map.of("similar.number", "", "similar.line", ""));
    }

    private Mono<Map<String, String>> join(DialogAction.Join join, MessageContext context) {
        return Mono.justOrEmpty(TicketNumber.parse(join.ticket()))
                .flatMap(number -> ticketService.join(number, context.resident().id(), join.note()))
                .flatMap(ticket -> join.today() && !ticket.urgent()
                        ? priorities
                                .makeForToday(ticket.number(), Actor.NEIGHBOUR, join.note())
                                .defaultIfEmpty(ticket)
                        : Mono.just(ticket))
                .flatMap(ticket -> attach(ticket, context).thenReturn(scriptVariables(ticket, context)))
                .defaultIfEmpty(Map.of());
    }

    /** Finds a ticket that the resident reported or follows. */
    Mono<Ticket> findReportedOrFollowed(String number, MessageContext context) {
        return Mono.justOrEmpty(TicketNumber.parse(number))
                .flatMap(tickets::byNumber)
                .flatMap(this::followMerges)
                .filterWhen(ticket ->
                        tickets.isReporterOrFollower(ticket, context.resident().id()));
    }

    /** Follows merges to the surviving ticket. */
    private Mono<Ticket> followMerges(Ticket ticket) {
        TicketId into = ticket.mergedInto();
        return into == null ? Mono.just(ticket) : tickets.find(into).flatMap(this::followMerges);
    }

    /** Applies an action with a note. If the ticket no longer allows it, the message still stays in the transcript. */
    private Mono<Map<String, String>> applyWithNote(
            String number, TicketAction action, String note, MessageContext context) {
        return findReportedOrFollowed(number, context)
                .flatMap(ticket -> attach(ticket, context)
                        .then(Mono.defer(() -> change(ticket, command(ticket, action, note, context), context)))
                        .map(changed -> with(scriptVariables(changed, context), "reopened", "true"))
                        .onErrorResume(
                                IllegalTicketActionException.class,
                                moved -> Mono.just(with(
                                        with(scriptVariables(ticket, context), "reopened", "false"),
                                        UNCHANGED,
                                        "ticket-unchanged"))))
                .defaultIfEmpty(Map.of("reopened", "false"));
    }

    /** Withdraws the sender's own report. A ticket that others share goes on for them, and the receipt says so. */
    private Mono<Map<String, String>> withdraw(DialogAction.Withdraw withdraw, MessageContext context) {
        return findReportedOrFollowed(withdraw.ticket(), context)
                .delayUntil(ticket -> attach(ticket, context))
                .flatMap(ticket -> withdraw(ticket, withdraw.note(), context)
                        .map(values -> with(values, "withdrawn", "true"))
                        .onErrorComplete(IllegalTicketActionException.class)
                        .defaultIfEmpty(with(scriptVariables(ticket, context), "withdrawn", "false")))
                .defaultIfEmpty(Map.of("withdrawn", "false"));
    }

    private Mono<Map<String, String>> withdraw(Ticket ticket, String words, MessageContext context) {
        if (!isReporter(ticket, context)) {
            return shared.unfollow(ticket.number(), context.sender(), words)
                    .map(left -> with(scriptVariables(left, context), UNCHANGED, "unfollowed"));
        }
        return tickets.followersOf(ticket.id())
                .hasElements()
                .flatMap(followed -> ticketService
                        .change(ticket.number(), TicketCommand.of(TicketAction.WITHDRAW, Actor.RESIDENT, words))
                        .map(changed -> scriptVariables(changed, context))
                        .map(values -> followed ? with(values, UNCHANGED, "withdrawn-for-you") : values));
    }

    private Mono<Map<String, String>> locate(DialogAction.LocateTicket locate, MessageContext context) {
        PlaceId place = place(locate.place(), context).map(Place::id).orElse(null);
        return findReportedOrFollowed(locate.ticket(), context)
                .flatMap(ticket -> {
                    if (!isReporter(ticket, context)) {
                        return unchanged(ticket, "place-shared", context);
                    }
                    if (ticket.placeText().equals(locate.placeText()) && Objects.equals(ticket.place(), place)) {
                        return unchanged(ticket, "place-unchanged", context);
                    }
                    return ticketCorrections
                            .locate(ticket.number(), place, locate.placeText())
                            .delayUntil(moved -> keepRestOfAnswer(moved, context))
                            .flatMap(moved -> moved.urgent()
                                    ? withTold(moved, context)
                                    : Mono.just(scriptVariables(moved, context)))
                            .switchIfEmpty(Mono.defer(() -> unchanged(ticket, "place-final", context)));
                })
                .defaultIfEmpty(Map.of());
    }

    /** The message goes on the ticket instead, because it may say more than the place. */
    private Mono<Map<String, String>> unchanged(Ticket ticket, String notice, MessageContext context) {
        return applyWithNote(
                        ticket.number().toString(),
                        TicketAction.ADD,
                        context.understood().text(),
                        context)
                .map(values -> values.containsKey(UNCHANGED) ? values : with(values, UNCHANGED, notice));
    }

    /** Passes on what the answer about an emergency's place says besides: 4岁男孩 蓝色羽绒服 刚才在中心广场. */
    private Mono<Map<String, String>> keepRestOfAnswer(Ticket ticket, MessageContext context) {
        return ticket.urgent()
                        && context.isInDialog()
                        && context.content() instanceof InboundMessage.Content.Text answer
                        && AnswerPatterns.saysMoreThan(answer.text(), ticket.placeText())
                ? applyWithNote(ticket.number().toString(), TicketAction.ADD, answer.text(), context)
                : Mono.empty();
    }

    private Mono<Map<String, String>> replaceCategory(DialogAction.ReplaceCategory action, MessageContext context) {
        return attempt(
                action.ticket(),
                "changed",
                context,
                ticket -> ticketCorrections.replaceCategory(
                        ticket.number(),
                        action.category(),
                        action.title(),
                        Confidentiality.of(context.release().scripts())));
    }

    private Mono<Ticket> keepWords(DialogAction.KeepWords keep, MessageContext context) {
        String message = context.understood().text();
        return findReportedOrFollowed(keep.ticket(), context)
                .filter(ticket -> !ticket.summary().contains(message))
                .delayUntil(ticket -> attach(ticket, context))
                .flatMap(ticket -> addWords(ticket, message, context));
    }

    private Mono<Ticket> change(Ticket ticket, TicketCommand command, MessageContext context) {
        return isStory(ticket, context)
                ? ticketCorrections.continueStory(ticket.number(), command)
                : ticketService.change(ticket.number(), command);
    }

    /** A story gets the whole message, although a command stands for only a part of it. */
    private static String words(Ticket ticket, String note, MessageContext context) {
        String message = context.understood().text();
        return isStory(ticket, context) && !note.isBlank() ? message : note;
    }

    private static boolean isStory(Ticket ticket, MessageContext context) {
        return ticket.number().toString().equals(context.understood().story());
    }

    private static TicketCommand command(Ticket ticket, TicketAction action, String note, MessageContext context) {
        return TicketCommand.of(action, actor(ticket, context), words(ticket, note, context))
                .because(action == TicketAction.REOPEN ? ChangeReason.NOT_FIXED : null);
    }

    private static Actor actor(Ticket ticket, MessageContext context) {
        return isReporter(ticket, context) ? Actor.RESIDENT : Actor.NEIGHBOUR;
    }

    private static boolean isReporter(Ticket ticket, MessageContext context) {
        return ticket.resident().equals(context.resident().id());
    }

    private static Map<String, String> with(Map<String, String> facts, String name, String value) {
        Map<String, String> more = new HashMap<>(facts);
        more.put(name, value);
        return more;
    }

    private Mono<Input.Outcome> find(MessageContext context) {
        return tickets.reportedOrFollowedBy(context.resident().id(), TICKETS_SHOWN)
                .map(ticket -> ticket.asSeenBy(context.resident().id(), context.directory()))
                .collectList()
                .map(found -> outcome(found, context));
    }

    private Input.Outcome outcome(List<Ticket> found, MessageContext context) {
        List<Candidate> offered = context.isEnglish()
                ? formatter.inEnglish(context.directory()).candidates(found)
                : forResident(context).candidates(found, context.release().notices());
        long open = found.stream().filter(ticket -> ticket.status().isOpen()).count();
        Map<String, String> values = Map.of(
                "tickets.count", String.valueOf(found.size()),
                "tickets.open", String.valueOf(open),
                "tickets",
                        String.join("\n", offered.stream().map(Candidate::name).toList()));
        return new Input.Outcome(values, offered);
    }

    private static Optional<Place> placeOf(Ticket ticket, MessageContext context) {
        return Optional.ofNullable(ticket.place()).flatMap(context.directory()::place);
    }
}
