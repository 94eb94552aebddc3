package org.bandeng.ticket.chat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.CommunityProperties;
import org.bandeng.community.Place;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.ReplyIntent;
import org.bandeng.conversation.RequestHandler;
import org.bandeng.conversation.StaffHandover;
import org.bandeng.conversation.SubjectChangeDetector;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.confirmation.AbandonQuestion;
import org.bandeng.conversation.confirmation.Confirmation;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.RatingParser;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.nlu.Intent;
import org.bandeng.nlu.Prediction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.survey.SurveyService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Decides whether a message answers the open dialog, is about one of the resident's tickets, or reports something new. */
@Component
@RequiredArgsConstructor
class TicketMessageHandler implements RequestHandler {

    /** Matches a bare ticket number with an optional prefix such as 编号. Longer numbers may be phone numbers. */
    private static final Pattern NUMBER =
            Pattern.compile("(?:查一下|查询|查)?(?:编号|工单号|工单|单号)?[:：\\s]*([0-9]{2,9})(?:号)?[。？?]?");

    /** The id of a tapped survey choice: rate:TICKET:SCORE. */
    private static final Pattern TAPPED_RATING = Pattern.compile("rate:([0-9]{2,15}):([1-5])");

    /** Within this time, a message of the same category continues the latest report: 二楼的也不亮. */
    private static final Duration CONTINUATION_WINDOW = Duration.ofMinutes(10);

    /** Matches 不等了 还是让机器人来吧, but not 别让机器人回我. */
    private static final Pattern BACK_TO_BOT = Pattern.compile(
            "^(?:(?:不等了|算了|太慢了|没人理我?|没人回)[，,。\\s]*){0,3}(?:那|我|就|还是|先){0,3}(?:(?:让|用|找|跟|和|叫|[换转切]回?|回到?)?(?:机器人|小板凳|(?<=还是)你)[来说办弄登记聊吧好就行了]{0,5}|不[用要等找]转?人工了)[。！!]?$");

    /** Matches an answer that refers to the place of the latest ticket. */
    private static final Pattern SAME_PLACE = Pattern.compile(
            "[就还也是在]{0,3}(?:(?:刚才|刚刚)说?的?那?个?|同一个?|这个|老)(?:单元|地方|位置|地址)(?:楼下|门口)?[啊呀。]?|就是?(?:刚才|刚刚)说?的?那个[啊呀。]?|同上");

    /** Matches a second report at the place of the first: 旁边的长椅也断了. */
    private static final Pattern NEXT_TO_IT = Pattern.compile(
            "(?:还有|另外|对了|[，,\\s]){0,3}(?:它?旁边|边上|同一个?地方)(?!的?那?[个一]?(?:[0-9一二三四五六七八九十]|单元|楼|栋|幢|家|户|邻居|小区))");

    private final DialogRunner dialogs;
    private final StaffHandover handover;
    private final TicketActionExecutor actions;
    private final FollowUpRunner followUps;
    private final TicketConfirmations confirmations;
    private final WithdrawalCommands withdrawalCommands;
    private final WithdrawalObjections objections;
    private final AbandonQuestion abandonQuestion;
    private final SurveyService surveys;
    private final TicketService ticketService;
    private final RecentTickets recentTickets;
    private final EmergencyFollowUp emergencyFollowUp;
    private final AssigneeCommandParser assigneeCommandParser;
    private final TicketFormatter ticketFormatter;
    private final CommunityProperties community;
    private final Clock clock;

    @Override
    public Mono<TurnResult> handleCommand(MessageContext context, String words, String choice) {
        Matcher tapped = TAPPED_RATING.matcher(choice);
        if (!tapped.matches()) {
            return assigneeCommandParser
                    .parse(context, words, choice)
                    .flatMap(event -> dialogs.runTurn(assigneeCommandParser.withoutPendingCommand(context), event));
        }
        return Mono.justOrEmpty(TicketNumber.parse(tapped.group(1)))
                .flatMap(ticket -> surveys.findUnanswered(context.sender(), ticket))
                .flatMap(survey -> startSurvey(context, survey.ticket().toString(), tapped.group(2)))
                .switchIfEmpty(tickets(context)
                        .flatMap(all -> handleText(
                                context, context.interpreter().interpret(words, "", context.dialogState()), "", all)));
    }

    @Override
    public Mono<TurnResult> handleConfirmation(MessageContext context, Confirmation asked, String words) {
        return confirmations.answer(context, asked, words);
    }

    @Override
    public Mono<Requests> requestsOf(MessageContext context) {
        return tickets(context).map(Recent::new);
    }

    private final class Recent implements Requests {

        private final List<RecentTicket> all;

        Recent(List<RecentTicket> all) {
            this.all = all;
        }

        @Override
        public boolean isEmpty() {
            return all.isEmpty();
        }

        @Override
        public Instant lastSurveyAt() {
            return latest(all.stream().map(RecentTicket::surveyAt));
        }

        @Override
        public Instant lastMentionedAt() {
            return latest(all.stream().filter(RecentTicket::isOpen).map(RecentTicket::toldAt));
        }

        @Override
        public Mono<TurnResult> handleEmergency(MessageContext context, Input.Words input) {
            return emergencyFollowUp.reply(context, input).flatMap(event -> inEmergency(context, event));
        }

        @Override
        public Mono<TurnResult> handleText(MessageContext context, Input.Words input) {
            return withdrawalCommands
                    .handle(context, input, all)
                    .switchIfEmpty(Mono.defer(() -> correctRating(context, input.text())))
                    .switchIfEmpty(Mono.defer(
                            () -> TicketMessageHandler.this.handleText(context, input, input.tapped(), all)));
        }

        @Override
        public Mono<TurnResult> handlePicture(MessageContext context) {
            return ticketPicture(context);
        }
    }

    private static Instant latest(Stream<@Nullable Instant> times) {
        return times.filter(Objects::nonNull).max(Comparator.naturalOrder()).orElse(Instant.MIN);
    }

    /** Returns the tickets that the resident reported or follows, latest first. */
    private Mono<List<RecentTicket>> tickets(MessageContext messageContext) {
        return messageContext.subjects().tickets()
                ? recentTickets.of(
                        messageContext.resident().id(), messageContext.release().scripts(), messageContext.directory())
                : Mono.just(List.of());
    }

    private Mono<TurnResult> inEmergency(MessageContext messageContext, Input.Event event) {
        return event.name().equals(EmergencyFollowUp.OVER)
                ? dialogs.runTurn(messageContext, event)
                        .map(turnResult ->
                                turnResult.withState(turnResult.after().withCalledOffAt(Instant.now(clock))))
                : handover.unlessTakenOver(messageContext, () -> dialogs.runTurn(messageContext, event))
                        .map(turnResult ->
                                turnResult.withState(turnResult.after().withCalledOffAt(null)));
    }

    private Mono<TurnResult> handleText(
            MessageContext messageContext, Input.Words input, String choice, List<RecentTicket> all) {
        String words = input.text();
        if (messageContext.resident().withStaffSince() != null
                && input.analysis().alarm().isEmpty()
                && BACK_TO_BOT.matcher(words).find()) {
            Optional<Script> bot = messageContext.release().scripts().startedBy("机器人");
            if (bot.isPresent()) {
                return dialogs.runEvent("#" + bot.get().name(), messageContext);
            }
        }
        Optional<RecentTicket> named = withdrawnByName(messageContext, words, all);
        if (named.isPresent()) {
            return confirmations.ask(messageContext, Confirmation.Kind.WITHDRAW, words, numbers(List.of(named.get())));
        }
        Optional<Script> command = messageContext.release().scripts().startedBy(words);
        Optional<Mono<TurnResult>> afterWithdrawal = objections.answer(messageContext, input, command, all);
        if (afterWithdrawal.isPresent()) {
            return afterWithdrawal.get();
        }
        boolean interrupts =
                command.filter(script -> script.head().interrupts()).isPresent();
        boolean first = !input.analysis().alarm().isEmpty()
                || interrupts && !withdraws(messageContext, input, command, all)
                || choice.startsWith("answer:")
                || messageContext.resident().isWithStaff()
                        && !messageContext.isInDialog()
                        && NewReportDetector.isNewReport(messageContext, input, all);
        if (first) {
            return dialogs.runTurn(messageContext, withLatestTicketPlace(messageContext, input, all));
        }
        Optional<RecentTicket> continued = justReported(all)
                .filter(latest -> !input.analysis().place().named())
                .filter(latest ->
                        MisunderstandingDetector.meansEarlierReport(words, reportWithoutPlace(messageContext), latest));
        if (continued.isPresent()) {
            Input.Words both = new Input.Words(reportWithoutPlace(messageContext) + "，" + words, "", input.analysis());
            return followUps.run(
                    messageContext.with(messageContext.before().withoutTop()),
                    both,
                    ReplyIntent.WORDS,
                    continued.get().number().toString());
        }
        if (messageContext.isInDialog()) {
            Input.Words answer = !all.isEmpty() && SAME_PLACE.matcher(words).matches()
                    ? all.get(0).locate(input)
                    : input;
            return handover.unlessTakenOver(messageContext, () -> matchReply(messageContext, answer, command, all));
        }
        if (all.isEmpty()) {
            return handover.unlessStaff(
                    messageContext,
                    () -> command.isPresent()
                            ? dialogs.runTurn(messageContext, input)
                            : handleUnmatched(messageContext, input));
        }
        Optional<RecentTicket> joined = all.stream()
                .filter(each -> !each.own() && each.isOpen() && MisunderstandingDetector.wantsOwnTicket(words))
                .findFirst();
        if (joined.isPresent() && justReported(all).isEmpty()) {
            // The note tells staff of the second problem, even if the resident does not describe it again.
            return handover.unlessStaff(messageContext, () -> followUps
                    .run(
                            messageContext,
                            input,
                            ReplyIntent.WORDS,
                            joined.get().number().toString())
                    .then(Mono.defer(() -> dialogs.runEvent("not-understood", messageContext))));
        }
        // Ratings and withdrawals count even while staff answer.
        boolean forBot = !messageContext.resident().isWithStaff()
                || RatingParser.parse(words).isPresent()
                || withdraws(messageContext, input, command, all);
        return forBot
                ? matchReply(messageContext, input, command, all)
                : handover.unlessStaff(messageContext, () -> matchReply(messageContext, input, command, all));
    }

    /** Returns whether a text outside a dialog withdraws a report. */
    private boolean withdraws(
            MessageContext context, Input.Words input, Optional<Script> command, List<RecentTicket> all) {
        return !context.isInDialog()
                && kind(
                                input,
                                command,
                                classifier(context, input, context.interpreter().intent(input.text(), false), all))
                        == ReplyIntent.CANCEL;
    }

    /** Gives an emergency without a place the place of the ticket just reported: 电梯坏了, then 里面有人. */
    private Input.Words withLatestTicketPlace(
            MessageContext messageContext, Input.Words input, List<RecentTicket> all) {
        MessageAnalysis analysis = input.analysis();
        if (analysis.alarm().isEmpty() || analysis.place().named() || isLatestAnEmergency(messageContext, all)) {
            return input;
        }
        return justReported(all).map(latest -> latest.locate(input)).orElse(input);
    }

    /** Returns the resident's latest ticket if it is open and they have just heard of it. */
    private Optional<RecentTicket> justReported(List<RecentTicket> all) {
        Instant justNow = Instant.now(clock).minus(CONTINUATION_WINDOW);
        return all.stream()
                .limit(1)
                .filter(latest ->
                        latest.own() && latest.isOpen() && latest.toldAt().isAfter(justNow))
                .findFirst();
    }

    /** Returns the words of the report whose place the bot is asking for; empty if it asks something else. */
    private static String reportWithoutPlace(MessageContext context) {
        DialogFrame top = context.dialogState().top();
        boolean asksForPlace = DialogEngine.pendingQuestion(context.release().scripts(), context.dialogState())
                .filter(question -> question.kind() instanceof PlaceSlot)
                .isPresent();
        return top != null && asksForPlace && !top.answers().containsKey("alarm")
                ? top.opening().text()
                : "";
    }

    private FollowUpClassifier classifier(
            MessageContext messageContext, Input.Words input, Prediction<Intent> intent, List<RecentTicket> all) {
        RecentTicket latest = justReported(all).orElse(null);
        return new FollowUpClassifier(
                messageContext.release(),
                input,
                intent,
                latest,
                all.stream().map(RecentTicket::title).collect(Collectors.toSet()));
    }

    private static boolean isPersonAskedFor(MessageContext messageContext, Input.Words input) {
        return messageContext
                .release()
                .scripts()
                .named(input.analysis().script())
                .filter(script -> script.head().events().contains("person"))
                .isPresent();
    }

    /** Returns the intent of the message when read as a reply. */
    private static ReplyIntent kind(Input.Words input, Optional<Script> command, FollowUpClassifier following) {
        return command.filter(script -> script.head().events().contains("cancel"))
                .map(cancel -> ReplyIntent.CANCEL)
                .orElseGet(() -> following.replyIntent());
    }

    private Mono<TurnResult> matchReply(
            MessageContext messageContext, Input.Words input, Optional<Script> command, List<RecentTicket> all) {
        boolean answers = messageContext.isInDialog()
                && DialogEngine.answersPendingQuestion(
                        messageContext.release().scripts(), messageContext.dialogState(), input);
        Prediction<Intent> intent = messageContext.interpreter().intent(input.text(), messageContext.isInDialog());
        FollowUpClassifier following = classifier(messageContext, input, intent, all);
        ReplyIntent kind = kind(input, command, following);
        if (kind == ReplyIntent.UNDONE && ReplyIntent.isUndone(input.text()) && awaitsPraise(messageContext)) {
            // 灯又不亮了 must not end as the comment on a good rating, but 又快又好 is one.
            return matchReply(messageContext.with(messageContext.before().withoutTop()), input, command, all);
        }
        Optional<Mono<TurnResult>> byPhrase = Optional.ofNullable(following.latest())
                .filter(latest ->
                        !messageContext.isInDialog() && kind != ReplyIntent.CANCEL && kind != ReplyIntent.MARK)
                .map(latest -> answerPhrase(messageContext, input, following.phrase(), latest));
        if (byPhrase.isPresent()) {
            return byPhrase.get();
        }
        boolean starts = command.isPresent() && kind == ReplyIntent.WORDS;
        boolean chooses = answers
                && DialogEngine.pendingQuestion(messageContext.release().scripts(), messageContext.dialogState())
                        .filter(question -> question.kind().listed())
                        .isPresent();
        if (starts || chooses) {
            return dialogs.runTurn(messageContext, input);
        }
        ReplyMatcher.Situation situation = new ReplyMatcher.Situation(
                all,
                messageContext.before().askedAt(),
                answers,
                messageContext.before().shown(),
                command.isPresent() || isPersonAskedFor(messageContext, input) || following.isNewReport(),
                Instant.now(clock));
        ReplyMatcher.Decision decision = ReplyMatcher.decide(input.text(), kind, situation);
        boolean nextToLatest = decision instanceof ReplyMatcher.Decision.Pass
                && !messageContext.isInDialog()
                && !input.analysis().place().named()
                && NEXT_TO_IT.matcher(input.text()).lookingAt();
        return applyDecision(
                messageContext,
                justReported(all)
                        .filter(latest -> nextToLatest
                                && latest.place()
                                        .equals(messageContext.directory().nameOf(latest.placeId())))
                        .map(latest -> latest.locate(input))
                        .orElse(input),
                decision);
    }

    /** Answers a phrase about the ticket just reported. Returns null if the classifier should decide. */
    private @Nullable Mono<TurnResult> answerPhrase(
            MessageContext context, Input.Words input, FollowUpPhrase phrase, RecentTicket latest) {
        return switch (phrase) {
            case NEXT_REPORT -> dialogs.runEvent("not-understood", context);
            case STATUS ->
                followUps.run(
                        context, input, ReplyIntent.CHOICE, latest.number().toString());
            case OTHER_PLACE, FUTURE_HOME ->
                followUps.run(context, input, ReplyIntent.WORDS, latest.number().toString());
            case ALSO_THERE -> reportAlsoThere(context, input, latest);
            case CORRECTION, NONE -> null;
        };
    }

    /** Registers a ticket's problem for a second place, where somebody else may be responsible. Returns null for the same place. */
    private @Nullable Mono<TurnResult> reportAlsoThere(MessageContext context, Input.Words input, RecentTicket first) {
        PlaceMatch place = context.interpreter().placeNear(input.text(), placeOf(first, context));
        String before = String.valueOf(Objects.requireNonNull(first.placeId()).value());
        Input.Words report = new Input.Words(
                "%s（同编号 %s）".formatted(input.text(), first.number()),
                "",
                input.analysis().withPlace(place));
        return context.release().scripts().ticketScripts().stream()
                .filter(script -> script.title().equals(first.title()) && script.asksForPlace())
                .findFirst()
                .filter(script -> !place.isOne() || !place.one().value().equals(before))
                .map(script ->
                        dialogs.runTurn(context, new Input.Event("#" + script.name(), report, Map.of(), List.of())))
                .orElse(null);
    }

    private static @Nullable Place placeOf(RecentTicket ticket, MessageContext context) {
        return Optional.ofNullable(ticket.placeId())
                .flatMap(context.directory()::place)
                .orElse(null);
    }

    private static boolean isLatestAnEmergency(MessageContext context, List<RecentTicket> all) {
        var emergency = context.before().emergency();
        return emergency != null
                && !all.isEmpty()
                && all.get(0).number().toString().equals(emergency.ticket());
    }

    private static boolean awaitsPraise(MessageContext context) {
        DialogFrame top = context.dialogState().top();
        return top != null
                && top.answers().getOrDefault("low", Answer.NOTHING).value().equals("false");
    }

    /** 下水那个不用了 ends the drain's ticket, and not the report of a lamp that is being taken. */
    private static Optional<RecentTicket> withdrawnByName(
            MessageContext context, String words, List<RecentTicket> all) {
        DialogFrame top = context.dialogState().top();
        List<RecentTicket> named = WithdrawalParser.withdrawnName(words)
                .filter(name -> top == null
                        || !top.opening().text().isEmpty()
                                && !top.opening().text().contains(name))
                .stream()
                .flatMap(name -> all.stream()
                        .filter(each ->
                                each.own() && each.isOpen() && each.words().contains(name)))
                .toList();
        return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
    }

    private static List<String> numbers(List<RecentTicket> tickets) {
        return tickets.stream().map(ticket -> ticket.number().toString()).toList();
    }

    private Mono<TurnResult> applyDecision(
            MessageContext messageContext, Input.Words input, ReplyMatcher.Decision decision) {
        if (decision.wouldEndATicket()) {
            Confirmation.Kind kind =
                    decision.kind() == ReplyIntent.CANCEL ? Confirmation.Kind.WITHDRAW : Confirmation.Kind.SOLVED;
            List<String> numbers = numbers(decision.tickets());
            return NewReportDetector.findAfterFirstClause(messageContext, input.text(), decision.tickets())
                    .map(report -> confirmations.askAfterReport(messageContext, kind, input.text(), numbers, report))
                    .orElseGet(() -> confirmations.ask(messageContext, kind, input.text(), numbers));
        }
        if (decision instanceof ReplyMatcher.Decision.Matched to) {
            String number = to.ticket().number().toString();
            if (to.kind() == ReplyIntent.CORRECT) {
                return correct(messageContext, input.text(), to.ticket());
            }
            Optional<Input.Words> report = Optional.of(input.text())
                    .filter(text -> to.kind() == ReplyIntent.WORDS && !messageContext.isInDialog())
                    .flatMap(text -> NewReportDetector.findAfterFirstClause(messageContext, text, to.tickets()))
                    .filter(rest -> AnswerPatterns.describesProblem(rest.text())
                            && rest.analysis().place().isClear());
            if (report.isPresent()) {
                return dialogs.runTurn(messageContext, report.get())
                        .delayUntil(taken -> actions.execute(
                                new DialogAction.AddToTicket(
                                        number, NewReportDetector.wordsBefore(report.get(), input.text())),
                                messageContext));
            }
            return to.kind() == ReplyIntent.MARK
                    ? rate(messageContext, number, input.text())
                    : followUps.run(messageContext, input, to.kind(), number);
        }
        if (decision instanceof ReplyMatcher.Decision.Ambiguous which) {
            return dialogs.runTurn(
                    messageContext,
                    new Input.Event(
                            "which-ticket",
                            input,
                            Map.of("reply", which.kind().code()),
                            which.tickets().stream()
                                    .map(each -> candidate(
                                            each, messageContext.release().notices()))
                                    .toList()));
        }
        return messageContext.isInDialog()
                ? continueDialog(messageContext, input)
                : handover.unlessStaff(messageContext, () -> handleUnmatched(messageContext, input));
    }

    /** Answers a known question at once and asks for the place again. An unknown question waits, because it needs a ticket. */
    private Mono<TurnResult> continueDialog(MessageContext context, Input.Words input) {
        Scripts scripts = context.release().scripts();
        return DialogEngine.pendingQuestion(scripts, context.dialogState())
                .filter(question -> question.kind() instanceof PlaceSlot
                        && !input.analysis().place().named()
                        && input.analysis().further().isEmpty())
                .flatMap(question -> scripts.named(input.analysis().script()))
                .filter(Script::answersQuestions)
                .flatMap(script -> context.release().answer(input.text(), context.variables(community.name())))
                .map(entry -> dialogs.say(context, entry.answer()))
                .orElseGet(() -> abandonQuestion.askOrRun(context, input));
    }

    /** Corrects a ticket's category, its place or both. */
    private Mono<TurnResult> correct(MessageContext context, String words, RecentTicket ticket) {

        Input.Words input = context.interpreter().correction(words, placeOf(ticket, context));
        PlaceMatch place = input.analysis().place();
        if (place.isOne()
                && ticket.place().startsWith(place.one().name())
                && FollowUpPhrase.of(words) != FollowUpPhrase.CORRECTION) {
            // A resident who only repeats the building must not lose the flat.
            return followUps.run(
                    context, input, ReplyIntent.WORDS, ticket.number().toString());
        }
        return Mono.justOrEmpty(FollowUpClassifier.correctedCategory(words, ticket, context.release()))
                .flatMap(script -> context.requireTransaction(
                        () -> ticketService.recategorizeByReporter(ticket.number(), script.name(), script.title())))
                .hasElement()
                .flatMap(changed -> followUps.run(
                        context,
                        input,
                        changed && !input.analysis().place().named() ? ReplyIntent.CATEGORY : ReplyIntent.CORRECT,
                        ticket.number().toString()));
    }

    /** Replaces the rating that the resident has just given. Returns empty if the text corrects none. */
    private Mono<TurnResult> correctRating(MessageContext context, String words) {
        DialogFrame top = context.dialogState().top();
        boolean justRated = top != null && top.answers().containsKey("low");
        MessageContext outside = justRated ? context.with(context.before().withoutTop()) : context;
        return Mono.justOrEmpty(RatingParser.correction(words, justRated))
                .filter(score -> !outside.isInDialog())
                .flatMap(score -> context.requireTransaction(() -> surveys.retractLatest(context.sender(), words))
                        .flatMap(ticket -> startSurvey(outside, ticket.toString(), score)));
    }

    /** Rates a ticket. A report that follows the rating gets its own ticket: 5分，另外电梯坏了. */
    private Mono<TurnResult> rate(MessageContext context, String ticket, String words) {
        Input.Words rest = context.interpreter().interpret(RatingParser.remark(words), "", ConversationState.EMPTY);
        Mono<TurnResult> rated = startSurvey(context, ticket, words);
        // After a low rating, 还有垃圾没清走 gives the reason.
        return RatingParser.parse(words).orElseThrow() > SurveyService.LOW
                        && SubjectChangeDetector.hasConnective(rest.text())
                        && context.release()
                                .scripts()
                                .named(rest.analysis().script())
                                .filter(script -> script.opensTicket() && script.asksForPlace())
                                .isPresent()
                ? rated.flatMap(first -> dialogs.runTurn(context.with(first.after()), rest)
                        .map(second -> second.precededBy(first.reply())))
                : rated;
    }

    private Candidate candidate(RecentTicket recentTicket, NotificationTexts texts) {
        // A neighbour's room number is never shown.
        String place = recentTicket.own() || !recentTicket.place().isEmpty()
                ? recentTicket.place()
                : texts.render("reported-by-neighbour", Map.of());
        return TicketFormatter.choice(recentTicket.number(), recentTicket.title(), place, recentTicket.words());
    }

    private Mono<TurnResult> startSurvey(MessageContext messageContext, String ticket, String mark) {
        String score = String.valueOf(RatingParser.parse(mark).orElseThrow());
        return actions.findReportedOrFollowed(ticket, messageContext)
                .map(each -> actions.scriptVariables(each, messageContext))
                .defaultIfEmpty(Map.of("ticket.number", ticket))
                .flatMap(facts -> {
                    Map<String, String> known = new HashMap<>(facts);
                    known.put("score", score);
                    if (!RatingParser.remark(mark).isEmpty()) {
                        known.put("remark", RatingParser.remark(mark));
                    }
                    return dialogs.runTurn(
                            messageContext, new Input.Event("survey", Input.Words.of(mark), known, List.of()));
                });
    }

    private Mono<TurnResult> handleUnmatched(MessageContext messageContext, Input.Words input) {
        Matcher number = NUMBER.matcher(input.text().strip());
        if (!number.matches()) {
            return abandonQuestion.askOrRun(messageContext, input);
        }
        return actions.findReportedOrFollowed(number.group(1), messageContext)
                .map(ticket ->
                        ticketFormatter.line(ticket, messageContext.release().notices()))
                .defaultIfEmpty(messageContext
                        .release()
                        .notices()
                        .render("ticket-not-found", Map.of("number", number.group(1))))
                .flatMap(line ->
                        dialogs.runTurn(messageContext, Input.Event.of("ticket-number", Map.of("ticket.line", line))));
    }

    private Mono<TurnResult> ticketPicture(MessageContext messageContext) {
        Input input = new Input.Picture(String.valueOf(messageContext.media()));
        if (messageContext.isInDialog()) {
            return handover.unlessTakenOver(messageContext, () -> dialogs.runTurn(messageContext, input));
        }
        return handover.unlessStaff(messageContext, () -> strayPicture(messageContext));
    }

    /** Handles a picture outside a dialog. It belongs to the ticket the sender is working on, or else to the one just discussed. */
    private Mono<TurnResult> strayPicture(MessageContext messageContext) {
        return assigneeCommandParser
                .parsePicture(messageContext)
                .flatMap(event -> dialogs.runTurn(messageContext, event))
                .switchIfEmpty(Mono.defer(() -> residentsPicture(messageContext)));
    }

    private Mono<TurnResult> residentsPicture(MessageContext messageContext) {
        return tickets(messageContext).flatMap(all -> {
            ReplyMatcher.Situation situation =
                    new ReplyMatcher.Situation(all, null, false, List.of(), false, Instant.now(clock));
            ReplyMatcher.Decision decision = ReplyMatcher.decidePicture(situation);
            if (decision instanceof ReplyMatcher.Decision.Pass) {
                return dialogs.runEvent("stray-picture", messageContext);
            }
            return applyDecision(messageContext, Input.Words.of(""), decision);
        });
    }
}
