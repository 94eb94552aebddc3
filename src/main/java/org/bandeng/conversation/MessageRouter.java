package org.bandeng.conversation;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Residents;
import org.bandeng.conversation.InboundMessage.Content;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.Engine;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Rating;
import org.bandeng.dialog.Script;
import org.bandeng.survey.Surveys;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.understanding.Intent;
import org.bandeng.understanding.Prediction;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Decides what a message is: an answer to what the bot asked, to something sent earlier, or something new. */
@Component
class MessageRouter {

    /** A text of just a number, with or without the word for it, is a ticket number; a longer one may be a telephone's. */
    private static final Pattern NUMBER =
            Pattern.compile("(?:查一下|查询|查)?(?:编号|工单号|工单|单号)?[:：\\s]*([0-9]{2,9})(?:号)?[。？?]?");

    /** What tapped choices of surveys are called: rate:TICKET:SCORE. */
    private static final Pattern TAPPED_RATING = Pattern.compile("rate:([0-9]{2,15}):([1-5])");

    /** Whoever says more of the same kind so soon means the same: 二楼的也不亮. */
    private static final Duration STILL_TELLING = Duration.ofMinutes(10);

    /** 不等了 还是让机器人来吧, but not 别让机器人回我. */
    private static final Pattern BACK_TO_BOT = Pattern.compile(
            "^(?:不等了|算了|太慢了)?[，,。\\s]*(?:那|我|就|还是|先){0,3}(?:(?:让|用|找|跟|和|叫|[换转切]回?|回到?)(?:机器人|小板凳)[来说办弄登记聊吧好就行了]{0,5}|不[用要等找]转?人工了)[。！!]?$");

    private static final int SHOWN_WORDS = 16;

    private static final Duration COMFORT_AGAIN = Duration.ofMinutes(10);

    private final DialogRunner dialogs;
    private final DialogActionExecutor dialogActionExecutor;
    private final Surveys surveys;
    private final RecentTickets recentTickets;
    private final EmergencyFollowUp emergencyFollowUp;
    private final Residents residents;
    private final SubscriptionEventHandler subscriptionEventHandler;
    private final AssigneeCommandParser assigneeCommandParser;
    private final ChatCommandHandler chatCommandHandler;
    private final TicketFormatter ticketFormatter;
    private final Transcript transcript;
    private final ConversationProperties properties;
    private final Clock clock;

    MessageRouter(
            DialogRunner dialogs,
            DialogActionExecutor dialogActionExecutor,
            Surveys surveys,
            RecentTickets recentTickets,
            EmergencyFollowUp emergencyFollowUp,
            Residents residents,
            SubscriptionEventHandler subscriptionEventHandler,
            AssigneeCommandParser assigneeCommandParser,
            ChatCommandHandler chatCommandHandler,
            TicketFormatter ticketFormatter,
            Transcript transcript,
            ConversationProperties properties,
            Clock clock) {
        this.dialogs = dialogs;
        this.dialogActionExecutor = dialogActionExecutor;
        this.surveys = surveys;
        this.recentTickets = recentTickets;
        this.emergencyFollowUp = emergencyFollowUp;
        this.residents = residents;
        this.subscriptionEventHandler = subscriptionEventHandler;
        this.assigneeCommandParser = assigneeCommandParser;
        this.chatCommandHandler = chatCommandHandler;
        this.ticketFormatter = ticketFormatter;
        this.transcript = transcript;
        this.properties = properties;
        this.clock = clock;
    }

    /** Answers one message. */
    Mono<MessageContext.TurnResult> route(MessageContext messageContext) {
        Content content = messageContext.content();
        if (content instanceof Content.Text text) {
            return words(messageContext, text.text(), text.choice());
        }
        if (content instanceof Content.Voice voice && !voice.recognition().isBlank()) {
            return words(messageContext, voice.recognition().strip(), "");
        }
        if (content instanceof Content.Position position) {
            return position(messageContext, position);
        }
        if (content instanceof Content.Picture || content instanceof Content.Video) {
            return picture(messageContext);
        }
        if (content instanceof Content.Voice) {
            return withoutWords(messageContext);
        }
        return subscriptionEventHandler
                .handle(messageContext)
                .switchIfEmpty(
                        Mono.defer(() -> unlessStaff(messageContext, () -> dialogs.on("unsupported", messageContext))));
    }

    /** Nobody has answered for a while. */
    Mono<MessageContext.TurnResult> silence(MessageContext messageContext, boolean last) {
        return unlessStaff(messageContext, () -> dialogs.take(messageContext, new Input.Silence(last)));
    }

    /** A voice message without words: staff can listen to it, the bot asks for words. */
    private Mono<MessageContext.TurnResult> withoutWords(MessageContext messageContext) {
        Map<String, String> known = Map.of("inside", String.valueOf(messageContext.isInDialog()));
        return unlessStaff(messageContext, () -> dialogs.take(messageContext, Input.Event.of("voice", known)));
    }

    private Mono<MessageContext.TurnResult> position(MessageContext messageContext, Content.Position position) {
        if (!messageContext.isInDialog()) {
            return position.label().isBlank()
                    ? unlessStaff(messageContext, () -> dialogs.on("unsupported", messageContext))
                    : words(messageContext, position.label().strip(), "");
        }
        String at = "%.6f,%.6f".formatted(position.longitude(), position.latitude());
        Input input = messageContext.interpreter().position(position.label().strip(), at);
        return unlessTakenOver(messageContext, () -> dialogs.take(messageContext, input));
    }

    private Mono<MessageContext.TurnResult> words(MessageContext messageContext, String words, String choice) {
        Matcher tapped = TAPPED_RATING.matcher(choice);
        if (tapped.matches()) {
            return Mono.justOrEmpty(TicketNumber.parse(tapped.group(1)))
                    .flatMap(ticket -> surveys.open(messageContext.resident().id(), ticket))
                    .flatMap(survey ->
                            startSurvey(messageContext, survey.ticket().toString(), tapped.group(2)))
                    .switchIfEmpty(Mono.defer(() -> understood(messageContext, words, "")));
        }
        return chatCommandHandler
                .first(messageContext, words, choice)
                .flatMap(handled -> withRest(messageContext, handled))
                .switchIfEmpty(Mono.defer(() -> assigneeCommandParser.parse(messageContext, words, choice))
                        .flatMap(event -> dialogs.take(assigneeCommandParser.withoutWork(messageContext), event)))
                .switchIfEmpty(Mono.defer(() -> understood(messageContext, words, choice)));
    }

    /** Answers what a feature has left over, such as the report in 同意，另外楼道灯坏了. */
    private Mono<MessageContext.TurnResult> withRest(
            MessageContext messageContext, ChatCommandHandler.Handled handled) {
        if (handled.rest().isEmpty()) {
            return Mono.just(handled.result());
        }
        Input.Words rest = messageContext.interpreter().interpret(handled.rest(), "", messageContext.talk());
        return tickets(messageContext)
                .flatMap(all -> answered(messageContext, rest, "", all))
                .map(result -> result.precededBy(handled.result().replies().get(0)));
    }

    /** Lets features handle the words. A survey, a list of tickets or a person may have asked later than they did. */
    private Mono<MessageContext.TurnResult> byFeature(
            MessageContext messageContext, Input.Words input, List<RecentTicket> all) {
        Instant otherQuestion = messageContext.resident().isWithStaff()
                        || !messageContext.before().shown().isEmpty()
                ? Instant.MAX
                : latest(all.stream().map(RecentTicket::surveyAt));
        return input.tapped().contains(":")
                ? Mono.empty()
                : chatCommandHandler
                        .words(messageContext, input, otherQuestion)
                        .flatMap(handled -> withRest(messageContext, handled));
    }

    private static Instant latest(Stream<@Nullable Instant> times) {
        return times.filter(Objects::nonNull).max(Comparator.naturalOrder()).orElse(Instant.MIN);
    }

    private Mono<MessageContext.TurnResult> understood(MessageContext messageContext, String words, String choice) {
        if (messageContext.isAtWork()) {
            Input.Words input = new Input.Words(words, choice, MessageAnalysis.NOTHING);
            return byFeature(messageContext, input, List.of())
                    .switchIfEmpty(Mono.defer(() -> dialogs.take(messageContext, input)));
        }
        return tickets(messageContext)
                .flatMap(all -> understood(
                        messageContext.with(messageContext.interpreter().with(!all.isEmpty())), words, choice, all));
    }

    /** The tickets that concern the resident, latest first. */
    private Mono<List<RecentTicket>> tickets(MessageContext messageContext) {
        return messageContext.subjects().tickets()
                ? recentTickets.of(
                        messageContext.resident().id(), messageContext.release().scripts())
                : Mono.just(List.of());
    }

    /** @param all the tickets that concern the resident, latest first */
    private Mono<MessageContext.TurnResult> understood(
            MessageContext messageContext, String words, String choice, List<RecentTicket> all) {
        String whole = FollowUpQuestion.complete(words, messageContext.before().question());
        Input.Words input = messageContext.interpreter().interpret(whole, choice, messageContext.talk());
        return emergencyFollowUp
                .reply(messageContext, input)
                .flatMap(event -> inEmergency(messageContext, event))
                .switchIfEmpty(Mono.defer(() -> byFeature(messageContext, input, all)))
                .switchIfEmpty(Mono.defer(() -> answered(messageContext, input, choice, all)));
    }

    private Mono<MessageContext.TurnResult> inEmergency(MessageContext messageContext, Input.Event event) {
        return event.name().equals(EmergencyFollowUp.OVER)
                ? dialogs.take(messageContext, event)
                        .map(turnResult -> turnResult.with(turnResult.after().calledOff(Instant.now(clock))))
                : unlessTakenOver(messageContext, () -> dialogs.take(messageContext, event))
                        .map(turnResult -> turnResult.with(turnResult.after().calledOff(null)));
    }

    private Mono<MessageContext.TurnResult> answered(
            MessageContext messageContext, Input.Words input, String choice, List<RecentTicket> all) {
        String words = input.text();
        if (messageContext.resident().withStaffSince() != null
                && input.reading().alarm().isEmpty()
                && BACK_TO_BOT.matcher(words).find()) {
            Optional<Script> bot = messageContext.release().scripts().startedBy("机器人");
            if (bot.isPresent()) {
                return dialogs.on("#" + bot.get().name(), messageContext);
            }
        }
        Optional<Script> command = messageContext.release().scripts().startedBy(words);
        boolean takesBack = !messageContext.isInDialog()
                && kind(
                                input,
                                command,
                                following(
                                        messageContext,
                                        input,
                                        messageContext.interpreter().intent(input.text(), false),
                                        all))
                        == ReplyIntent.CANCEL;
        boolean first = !input.reading().alarm().isEmpty()
                || command.filter(script -> script.head().interrupts() && !takesBack)
                        .isPresent()
                || choice.startsWith("answer:");
        if (first) {
            return dialogs.take(messageContext, atLatest(messageContext, input, all));
        }
        if (messageContext.isInDialog()) {
            return unlessTakenOver(messageContext, () -> correlated(messageContext, input, command, all));
        }
        return Rating.read(words).isPresent() || takesBack
                ? correlated(messageContext, input, command, all)
                : unlessStaff(messageContext, () -> correlated(messageContext, input, command, all));
    }

    /** A danger without a place is where the resident has just reported something: 电梯坏了, and then 里面有人. */
    private Input.Words atLatest(MessageContext messageContext, Input.Words input, List<RecentTicket> all) {
        MessageAnalysis messageAnalysis = input.reading();
        if (messageAnalysis.alarm().isEmpty() || messageAnalysis.place().named()) {
            return input;
        }
        Instant justNow = Instant.now(clock).minus(STILL_TELLING);
        return all.stream()
                .limit(1)
                .filter(latest ->
                        latest.own() && latest.isOpen() && latest.toldAt().isAfter(justNow))
                .flatMap(latest -> Optional.ofNullable(latest.placeId()).stream()
                        .map(place -> new Candidate(String.valueOf(place.value()), latest.place())))
                .findFirst()
                .map(place -> new Input.Words(
                        input.text(), input.tapped(), messageAnalysis.at(new PlaceMatch(List.of(place), true, true))))
                .orElse(input);
    }

    private FollowingWords following(
            MessageContext messageContext, Input.Words input, Prediction<Intent> intent, List<RecentTicket> all) {
        Instant justNow = Instant.now(clock).minus(STILL_TELLING);
        RecentTicket latest = all.stream()
                .limit(1)
                .filter(each -> each.own() && each.isOpen() && each.toldAt().isAfter(justNow))
                .findFirst()
                .orElse(null);
        return new FollowingWords(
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
                .named(input.reading().matter())
                .filter(script -> script.head().events().contains("person"))
                .isPresent();
    }

    /** What the words mean after something that the resident was told. */
    private static ReplyIntent kind(Input.Words input, Optional<Script> command, FollowingWords following) {
        return command.filter(script -> script.head().events().contains("cancel"))
                .map(cancel -> ReplyIntent.CANCEL)
                .orElseGet(() -> following.kind());
    }

    private Mono<MessageContext.TurnResult> correlated(
            MessageContext messageContext, Input.Words input, Optional<Script> command, List<RecentTicket> all) {
        boolean answers = messageContext.isInDialog()
                && Engine.answers(messageContext.release().scripts(), messageContext.talk(), input);
        Prediction<Intent> intent = messageContext.interpreter().intent(input.text(), messageContext.isInDialog());
        FollowingWords following = following(messageContext, input, intent, all);
        ReplyIntent kind = kind(input, command, following);
        boolean starts = command.isPresent() && kind == ReplyIntent.WORDS;
        boolean chooses = answers
                && Engine.waiting(messageContext.release().scripts(), messageContext.talk())
                        .filter(question -> question.kind().listed())
                        .isPresent();
        if (starts || chooses) {
            return dialogs.take(messageContext, input);
        }
        ReplyMatcher.Situation situation = new ReplyMatcher.Situation(
                all,
                messageContext.before().askedAt(),
                answers,
                messageContext.before().shown(),
                command.isPresent() || isPersonAskedFor(messageContext, input) || following.areNew(),
                Instant.now(clock));
        ReplyMatcher.Decision decision = ReplyMatcher.decide(input.text(), kind, situation);
        return decided(messageContext, input, decision);
    }

    private Mono<MessageContext.TurnResult> decided(
            MessageContext messageContext, Input.Words input, ReplyMatcher.Decision decision) {
        if (decision instanceof ReplyMatcher.Decision.To to) {
            String number = to.matter().number().toString();
            if (to.kind() == ReplyIntent.CORRECT) {
                PlaceId before = to.matter().placeId();
                Place place = before == null
                        ? null
                        : messageContext.directory().place(before).orElse(null);
                return followUp(
                        messageContext,
                        messageContext.interpreter().correction(input.text(), place),
                        to.kind(),
                        number);
            }
            return to.kind() == ReplyIntent.MARK
                    ? startSurvey(messageContext, number, input.text())
                    : followUp(messageContext, input, to.kind(), number);
        }
        if (decision instanceof ReplyMatcher.Decision.Which which) {
            return dialogs.take(
                    messageContext,
                    new Input.Event(
                            "which-ticket",
                            input,
                            Map.of("reply", which.kind().code()),
                            which.matters().stream().map(this::candidate).toList()));
        }
        return messageContext.isInDialog()
                ? dialogs.take(messageContext, input)
                : unlessStaff(messageContext, () -> newMatter(messageContext, input));
    }

    private Candidate candidate(RecentTicket recentTicket) {
        // A neighbour's door is not told.
        String place = recentTicket.own() || !recentTicket.place().isEmpty() ? recentTicket.place() : "邻居报的";
        return new Candidate(
                recentTicket.number().toString(),
                "编号 %s %s%s%s"
                        .formatted(
                                recentTicket.number(),
                                recentTicket.title(),
                                place.isEmpty() ? "" : "（" + place + "）",
                                shortened(recentTicket.words())));
    }

    /** Whoever chooses knows it again by their own words. */
    private static String shortened(String words) {
        return words.length() <= SHOWN_WORDS ? words : words.substring(0, SHOWN_WORDS) + "…";
    }

    private Mono<MessageContext.TurnResult> followUp(
            MessageContext messageContext, Input.Words input, ReplyIntent kind, String number) {
        return dialogActionExecutor
                .own(number, messageContext)
                .map(ticket -> {
                    Map<String, String> known = new HashMap<>(dialogActionExecutor.facts(ticket, messageContext));
                    known.put("reply", kind.code());
                    return known;
                })
                .flatMap(known -> dialogs.take(messageContext, new Input.Event("follow-up", input, known, List.of())))
                .switchIfEmpty(Mono.defer(() -> dialogs.take(messageContext, input)));
    }

    private Mono<MessageContext.TurnResult> startSurvey(MessageContext messageContext, String ticket, String mark) {
        String score = String.valueOf(Rating.read(mark).orElseThrow());
        return dialogActionExecutor
                .own(ticket, messageContext)
                .map(each -> dialogActionExecutor.facts(each, messageContext))
                .defaultIfEmpty(Map.of("ticket.number", ticket))
                .flatMap(facts -> {
                    Map<String, String> known = new HashMap<>(facts);
                    known.put("score", score);
                    if (!Rating.remark(mark).isEmpty()) {
                        known.put("remark", Rating.remark(mark));
                    }
                    return dialogs.take(
                            messageContext, new Input.Event("survey", Input.Words.of(mark), known, List.of()));
                });
    }

    private Mono<MessageContext.TurnResult> newMatter(MessageContext messageContext, Input.Words input) {
        Matcher number = NUMBER.matcher(input.text().strip());
        if (!number.matches()) {
            return dialogs.take(messageContext, input);
        }
        return dialogActionExecutor
                .own(number.group(1), messageContext)
                .map(ticket ->
                        ticketFormatter.line(ticket, messageContext.release().notices()))
                .defaultIfEmpty("没有找到编号 %s。请再看一下数字，或者回复“查进度”看您登记的所有事情。".formatted(number.group(1)))
                .flatMap(line ->
                        dialogs.take(messageContext, Input.Event.of("ticket-number", Map.of("ticket.line", line))));
    }

    private Mono<MessageContext.TurnResult> picture(MessageContext messageContext) {
        return tickets(messageContext)
                .flatMap(all -> chatCommandHandler.picture(
                        messageContext,
                        latest(all.stream().filter(RecentTicket::isOpen).map(RecentTicket::toldAt))))
                .map(ChatCommandHandler.Handled::result)
                .switchIfEmpty(Mono.defer(() -> ticketPicture(messageContext)));
    }

    private Mono<MessageContext.TurnResult> ticketPicture(MessageContext messageContext) {
        Input input = new Input.Picture(String.valueOf(messageContext.media()));
        if (messageContext.isInDialog()) {
            return unlessTakenOver(messageContext, () -> dialogs.take(messageContext, input));
        }
        return unlessStaff(messageContext, () -> strayPicture(messageContext));
    }

    /** A picture outside any dialog shows what somebody works on, or else the matter that the resident and the account just spoke of. */
    private Mono<MessageContext.TurnResult> strayPicture(MessageContext messageContext) {
        return assigneeCommandParser
                .see(messageContext)
                .flatMap(event -> dialogs.take(messageContext, event))
                .switchIfEmpty(Mono.defer(() -> residentsPicture(messageContext)));
    }

    private Mono<MessageContext.TurnResult> residentsPicture(MessageContext messageContext) {
        return tickets(messageContext).flatMap(all -> {
            ReplyMatcher.Situation situation =
                    new ReplyMatcher.Situation(all, null, false, List.of(), false, Instant.now(clock));
            ReplyMatcher.Decision decision = ReplyMatcher.decidePicture(situation);
            if (decision instanceof ReplyMatcher.Decision.Pass) {
                return dialogs.on("stray-picture", messageContext);
            }
            return decided(messageContext, Input.Words.of(""), decision);
        });
    }

    /** Whether a person answers now; the lease of a person who has long been silent ends here. */
    private Mono<Boolean> answeredByStaff(MessageContext messageContext) {
        Instant since = messageContext.resident().withStaffSince();
        if (since == null) {
            return Mono.just(false);
        }
        if (since.plus(properties.staffLease()).isBefore(Instant.now(clock))) {
            return messageContext
                    .change(() -> residents.handBack(messageContext.resident().id()))
                    .thenReturn(false);
        }
        return Mono.just(true);
    }

    private Mono<MessageContext.TurnResult> unlessStaff(
            MessageContext messageContext, Supplier<Mono<MessageContext.TurnResult>> bot) {
        return answeredByStaff(messageContext).flatMap(staff -> staff ? waiting(messageContext) : bot.get());
    }

    /** Once a person has begun to talk in the middle of a dialog, the bot is silent: two must not ask at once. */
    private Mono<MessageContext.TurnResult> unlessTakenOver(
            MessageContext messageContext, Supplier<Mono<MessageContext.TurnResult>> bot) {
        Instant since = messageContext.resident().withStaffSince();
        return answeredByStaff(messageContext)
                .flatMap(staff -> staff && since != null
                        ? transcript.staffWroteSince(messageContext.resident().id(), since)
                        : Mono.just(false))
                .flatMap(taken -> taken ? waiting(messageContext) : bot.get());
    }

    /** While a person answers, the bot only comforts, and not with every message. */
    private Mono<MessageContext.TurnResult> waiting(MessageContext messageContext) {
        Instant now = Instant.now(clock);
        Instant comforted = messageContext.before().comfortedAt();
        Instant since =
                Optional.ofNullable(messageContext.resident().withStaffSince()).orElse(now);
        boolean recently = comforted != null
                && comforted.isAfter(since)
                && comforted.plus(COMFORT_AGAIN).isAfter(now);
        return transcript.staffWroteSince(messageContext.resident().id(), since).flatMap(wrote -> {
            if (wrote || recently || messageContext.messageId() == 0) {
                return Mono.just(MessageContext.TurnResult.silent(messageContext.before()));
            }
            return dialogs.on("with-staff", messageContext)
                    .map(turnResult -> turnResult.with(turnResult.after().comforted(now)));
        });
    }
}
