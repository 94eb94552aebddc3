package org.bandeng.ticket.chat;

import java.text.Normalizer;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.MessageContext;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.routing.Routing;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Parses assignees' WeChat commands, tapped or typed, such as 接单 or 办结 1013 换了灯泡. For other senders these words have no special
 * meaning.
 */
@Component
@RequiredArgsConstructor
class AssigneeCommandParser {

    /** The id of a tapped choice: work:ACTION:TICKET. */
    private static final Pattern TAPPED = Pattern.compile("work:([a-z-]{4,10}):([0-9]{2,15})");

    private static final Map<String, String> WORDS = new LinkedHashMap<>();

    /** Command words that residents do not use with another meaning. */
    private static final Set<String> UNAMBIGUOUS_WORDS =
            Set.of("我的任务", "待办", "我的单", "接单", "退回", "退单", "转派", "转单", "写进展", "等居民", "等配件", "等别的单位", "办结");

    private static final Pattern LINK_CODE = Pattern.compile("(?:绑定|邀请码)[:：\\s]*([A-Za-z2-9]{4}[-— ]?[A-Za-z2-9]{4})");

    static {
        register("list", "我的任务", "任务", "待办", "我的单");
        register("accept", "接单", "我接", "我来");
        register("decline", "退回", "退单");
        register("hand-over", "转派", "转给别人", "转单");
        register("start", "开始", "出发", "开始办", "接着办");
        register("note", "进展", "写进展");
        register("wait-resident", "等居民");
        register("wait-parts", "等配件");
        register("wait-office", "等别的单位", "等单位");
        register("resolve", "办结", "办好了", "完成", "修好了");
        register("explain", "办不了", "不能办");
    }

    /**
     * Matches 办结; 办结 1013 换了灯泡; 办结，换了灯泡. A number with a unit is not a ticket number. Ticket numbers have at least four
     * digits, and so long a number can only be a room, a date or an amount: 1013楼道 names no floor.
     */
    static final Pattern COMMAND = Pattern.compile(
            """
            (?<word>%s)了?(?:
                [\\s:：,，。]*(?:编号|工单号?|单号)?[\\s:：\\#＃]*
                (?<number>\\d{4,15}+|\\d{2,3}+(?![-.号楼栋幢层单月日点天个分小件]))
                (?!\\d|室(?![内外])|户(?!外)|[年米元块]|[-.]\\d+[-.米元块])
                (?:[-.]|号(?:工?单(?!元))?)?[\\s:：,，。、]*(?<told>.{0,300})
                |[\\s:：,，。]+(?<words>\\S.{0,299}))?""".formatted(String.join("|", WORDS.keySet())),
            Pattern.DOTALL | Pattern.COMMENTS | Pattern.UNICODE_CHARACTER_CLASS);

    /** The ticket actions for each command. */
    private static final Map<String, Set<TicketAction>> ACTIONS = Map.of(
            "accept", Set.of(TicketAction.ACCEPT),
            "decline", Set.of(TicketAction.DECLINE),
            "hand-over", Set.of(TicketAction.DISPATCH),
            "start", Set.of(TicketAction.START, TicketAction.RESUME),
            "note", Set.of(TicketAction.NOTE),
            "wait-resident", Set.of(TicketAction.WAIT),
            "wait-parts", Set.of(TicketAction.WAIT),
            "wait-office", Set.of(TicketAction.WAIT),
            "resolve", Set.of(TicketAction.RESOLVE),
            "explain", Set.of(TicketAction.RESOLVE));

    /** Commands that can be given by tapping a choice. */
    private static final Set<String> TAPPABLE = Set.of("accept", "decline", "start", "resolve", "explain", "hand-over");

    /** A picture sent within this time after acting on a ticket belongs to that ticket. */
    private static final Duration PHOTO_WINDOW = Duration.ofHours(1);

    private final StaffRepository staff;
    private final LinkCodes linkCodes;
    private final TicketRepository tickets;
    private final TicketFormatter formatter;
    private final Clock clock;
    private final TicketViewers viewers;

    private static void register(String command, String... words) {
        for (String word : words) {
            WORDS.put(word, command);
        }
    }

    /** Converts text or a tapped choice to a dialog event. Returns empty if it is not a staff command. */
    Mono<Input.Event> parse(MessageContext context, String said, String choice) {
        Matcher invited = LINK_CODE.matcher(said.strip());
        if (invited.matches()) {
            return context.requireTransaction(() -> linkCodes.redeem(
                            context.resident().id(), invited.group(1).replaceAll("[— ]", "-")))
                    .map(StaffMember::name)
                    .map(name -> Input.Event.of("invited", Map.of("staff.name", name, "bound", "false")))
                    .switchIfEmpty(Mono.defer(() -> linkFailed(context)));
        }
        if (Set.of("绑定", "邀请码").contains(said.strip())) {
            return linkFailed(context);
        }
        Matcher tapped = TAPPED.matcher(choice);
        if (tapped.matches() && TAPPABLE.contains(tapped.group(1))) {
            return staff.findByResident(context.resident().id())
                    .flatMap(member -> forTicketNumber(context, member, tapped.group(1), tapped.group(2), ""));
        }
        Matcher command = COMMAND.matcher(said.strip());
        if (!command.matches()) {
            return Mono.empty();
        }
        return event(context, command);
    }

    private Mono<Input.Event> event(MessageContext context, Matcher typed) {
        String word = typed.group("word");
        String command = String.valueOf(WORDS.get(word));
        String number = typed.group("number");
        if (number != null) {
            String told = meaningfulNote(command, typed.group("told").strip(), context);
            return staff.findByResident(context.resident().id())
                    .flatMap(member -> forTicketNumber(context, member, command, number, told));
        }
        boolean certain = UNAMBIGUOUS_WORDS.contains(word);
        String words = typed.group("words") == null ? "" : typed.group("words").strip();
        // 修好了 may also answer the question about the result, and residents say 修好了，谢谢.
        if (words.isEmpty() ? context.isInAssigneeDialog() : !certain) {
            return Mono.empty();
        }
        return staff.findByResident(context.resident().id())
                .flatMap(member ->
                        forAssignedTickets(context, member, command, certain, meaningfulNote(command, words, context)));
    }

    private Mono<Input.Event> linkFailed(MessageContext context) {
        return staff.findByResident(context.resident().id())
                .hasElement()
                .map(bound -> Input.Event.of("invited", Map.of("staff.name", "", "bound", String.valueOf(bound))));
    }

    private static boolean mustBeAcceptedFirst(Ticket ticket, String command) {
        return ticket.allows(TicketAction.ACCEPT)
                && ACTIONS.getOrDefault(command, Set.of(TicketAction.ACCEPT)).stream()
                        .noneMatch(ticket::allows);
    }

    /** Returns the text after the command, or an empty string if it is uninformative, so that the dialog asks for a note. */
    private static String meaningfulNote(String command, String said, MessageContext context) {
        String told = command.equals("explain")
                ? StandardReasons.expand(
                        said, context.release().config(Routing.class).reasons())
                : said;
        return AnswerPatterns.isSentence(told) ? said : "";
    }

    /** Drops the previous command's open question, because a new command replaces it. */
    MessageContext withoutPendingCommand(MessageContext context) {
        return context.isInAssigneeDialog() ? context.with(context.before().withoutTop()) : context;
    }

    /** Builds the event for a command with a ticket number. The role and the scope of an account also apply in WeChat. */
    private Mono<Input.Event> forTicketNumber(
            MessageContext context, StaffMember member, String command, String number, String said) {
        Map<String, String> known = variables(context, command, said);

        return Mono.justOrEmpty(TicketNumber.parse(Normalizer.normalize(number, Normalizer.Form.NFKC)))
                .flatMap(tickets::byNumber)
                .filterWhen(ticket -> member.role() == StaffMember.Role.VIEWER
                        ? tickets.wasAssignedTo(ticket, member.id())
                        : Mono.just(true))
                .flatMap(ticket -> viewers.asSeenBy(member, ticket))
                .map(ticket -> {
                    known.putAll(
                            formatter.scriptVariables(ticket, context.release().notices()));
                    if (mustBeAcceptedFirst(ticket, command)) {
                        known.put("command", "accept-first");
                    }
                    return event(known, List.of());
                })
                .switchIfEmpty(Mono.fromSupplier(() -> event(variables(context, "list", number), List.of())));
    }

    /**
     * Builds the event for a command without a number, from the sender's tickets that allow it. If several do, the sender
     * chooses.
     */
    private Mono<Input.Event> forAssignedTickets(
            MessageContext context, StaffMember member, String command, boolean certain, String said) {
        return tickets.assignedTo(member.id())
                .filter(ticket -> !ACTIONS.containsKey(command)
                        || ACTIONS.get(command).stream().anyMatch(ticket::allows))
                .collectList()
                // A sender without a matching ticket says 修好了 as a resident.
                .filter(fit -> certain || !fit.isEmpty())
                .map(fit -> {
                    if (fit.isEmpty() || command.equals("list")) {
                        return event(variables(context, "list", ""), List.of());
                    }
                    return oneOf(fit, command, said, context);
                });
    }

    /** Treats a picture without text as a photo of the sender's recent work. Returns empty if there is no such ticket. */
    Mono<Input.Event> parsePicture(MessageContext context) {
        return staff.findByResident(context.resident().id())
                .flatMapMany(
                        member -> tickets.workedOn(member.id(), clock.instant().minus(PHOTO_WINDOW)))
                .collectList()
                .filter(fit -> !fit.isEmpty())
                .map(fit -> oneOf(fit, "photo", "", context));
    }

    /** Builds the event for a single ticket, or offers a choice between several. */
    private Input.Event oneOf(List<Ticket> fit, String command, String said, MessageContext context) {
        NotificationTexts texts = context.release().notices();
        Map<String, String> known = variables(context, command, said);
        if (fit.size() > 1) {
            return event(known, formatter.candidates(fit, texts));
        }
        known.putAll(formatter.scriptVariables(fit.get(0), texts));
        return event(known, List.of());
    }

    private static Map<String, String> variables(MessageContext context, String command, String said) {
        Map<String, String> known = new HashMap<>();
        known.put("command", command);
        known.put("said", said);
        known.put("picture", context.media() == null ? "" : String.valueOf(context.media()));
        known.put(
                "reasons",
                StandardReasons.numbered(context.release().config(Routing.class).reasons()));
        return known;
    }

    private static Input.Event event(Map<String, String> known, List<Candidate> offered) {
        return new Input.Event("work", Input.Words.of(""), known, offered);
    }
}
