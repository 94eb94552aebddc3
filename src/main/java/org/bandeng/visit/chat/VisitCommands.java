package org.bandeng.visit.chat;

import static org.bandeng.conversation.command.ChatCommand.Flag.CONFIDENTIAL;
import static org.bandeng.conversation.command.ChatCommand.Flag.URGENT;

import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatCommand.Arguments;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.conversation.command.ConfidentialSenders;
import org.bandeng.dialog.YesNo;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.visit.Recipient;
import org.bandeng.visit.Visit;
import org.bandeng.visit.VisitRepository;
import org.bandeng.visit.VisitService;
import org.bandeng.visit.WorryService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Takes what stewards and coordinators say about a visit, before any other dialog. Nobody else reads it. */
@Component
@RequiredArgsConstructor
class VisitCommands implements ChatFeature, ConfidentialSenders {

    private static final String WHICH = "visit-which";

    /** Leaves room for 今天楼下的邻居跟我说. */
    private static final int WORDS_BEFORE_NAME = 12;

    private static final int SHORTEST_REMARK = 3;

    private final VisitService service;
    private final WorryService worries;
    private final VisitRepository visits;
    private final StaffRepository staff;
    private final Clock clock;

    /** A recipient's latest visit, and the colleague who writes. */
    private record Latest(Recipient recipient, Visit visit, StaffId colleague) {
        String name() {
            return recipient.details().name();
        }
    }

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.exact(
                        "visit-list",
                        ChatCommand.Reader.matching("(?:今天)?看望(?:谁|名单)?"),
                        this::list,
                        URGENT,
                        CONFIDENTIAL,
                        ChatCommand.Flag.STAFF),
                ChatCommand.exact(
                        "visit-not-called",
                        ChatCommand.Reader.matching("还没有?打(?:电话)?呢?"),
                        this::notCalledYet,
                        URGENT,
                        CONFIDENTIAL,
                        ChatCommand.Flag.STAFF),
                ChatCommand.exact(
                        "visit-finding",
                        ChatCommand.Reader.matching(FindingParser.ANY),
                        this::said,
                        URGENT,
                        CONFIDENTIAL,
                        ChatCommand.Flag.STAFF),
                ChatCommand.exact(
                        "visit-remark",
                        ChatCommand.Reader.matching("(.{3,2000})"),
                        this::saidOfRecipient,
                        URGENT,
                        CONFIDENTIAL,
                        ChatCommand.Flag.STAFF),
                ChatCommand.forNotes(VisitService.DOOR, this::noted, URGENT, CONFIDENTIAL),
                ChatCommand.forNotes(VisitService.PHONE, this::noted, URGENT, CONFIDENTIAL),
                answer(VisitService.DOOR, Visit.Finding.SEEN, Visit.Finding.NO_ANSWER),
                answer(VisitService.PHONE, Visit.Finding.REACHED, Visit.Finding.NOT_REACHED),
                ChatCommand.of(WorryService.MISSED, this::missed, URGENT, CONFIDENTIAL),
                ChatCommand.of(
                        WHICH,
                        (arguments, context) -> report(
                                arguments.option(),
                                Stream.of(Visit.Finding.values())
                                        .filter(each -> each.ordinal() + 1 == arguments.number())
                                        .findFirst()
                                        .orElse(null),
                                context),
                        URGENT,
                        CONFIDENTIAL));
    }

    /** Stewards and coordinators may tell of a visit at any time. */
    @Override
    public Mono<Boolean> includes(ResidentId resident) {
        return staff.findByResident(resident)
                .flatMapMany(member -> visits.knownTo(member.id()))
                .hasElements();
    }

    /** 行 only says that the colleague will go, so good news needs the option's own words. */
    private ChatCommand answer(String name, Visit.Finding good, Visit.Finding bad) {
        ChatCommand.Action action = (said, context) -> {
            Visit.Finding finding = said.option() != 1 ? bad : said.comment().isEmpty() ? good : null;
            return latest(context)
                    .filter(each -> each.visit.id() == said.number()
                            && FindingParser.saysMore(said.comment())
                            && (finding != null || context.isEmergency(said.comment())))
                    .next()
                    .flatMap(own -> worry(own, said.comment(), finding, context))
                    .switchIfEmpty(Mono.defer(() -> report(said.number(), finding, context)));
        };
        return ChatCommand.of(name, action, URGENT, CONFIDENTIAL, ChatCommand.Flag.STRICT);
    }

    /** Words that stay with a visit are about the person, unless they only say that the colleague will go. */
    private Mono<Notice> noted(Arguments arguments, MessageContext context) {
        return FindingParser.isAcknowledgement(arguments.words()) ? Mono.empty() : said(arguments, context);
    }

    private Flux<Latest> latest(MessageContext context) {
        return staff.findByResident(context.sender())
                .flatMapMany(member -> visits.knownTo(member.id())
                        .concatMap(recipient -> visits.visitsOf(recipient)
                                .next()
                                .map(visit -> new Latest(recipient, visit, member.id()))));
    }

    /** Answers 看望 with what is to be done and what colleagues have said. */
    private Mono<Notice> list(Arguments arguments, MessageContext context) {
        return latest(context)
                .collectList()
                .filter(all -> !all.isEmpty())
                .flatMap(all -> choose(
                                all.stream()
                                        .filter(each -> !each.visit.isOver())
                                        .toList(),
                                null,
                                context)
                        .flatMap(reply -> worries.withRemarks(reply, all.get(0).colleague)));
    }

    /** Takes a text that begins with a recipient's name as a remark, however the person is called: 老周发烧了. */
    private Mono<Notice> saidOfRecipient(Arguments arguments, MessageContext context) {
        String words = arguments.words();
        return staff.findByResident(context.sender())
                .filter(member -> !HomeFaults.isAboutWork(words, context) && !context.isInAssigneeDialog())
                .flatMapMany(member -> visits.knownTo(member.id()))
                .any(recipient -> saysSomethingOf(recipient.details().name(), words))
                .flatMap(named -> named || missesSomebody(words, context)
                        ? said(arguments, context)
                        : saidDuringVisit(arguments, context));
    }

    private boolean missesSomebody(String words, MessageContext context) {
        return FindingParser.missesSomebody(words) && hasNoOtherSubject(words, context);
    }

    private boolean hasNoOtherSubject(String words, MessageContext context) {
        return !context.isInDialog()
                && !context.isInEmergency(clock.instant())
                && !FindingParser.pointsElsewhere(words)
                && !HomeFaults.isAboutWork(words, context)
                && context.placeIn(words).isEmpty();
    }

    /** While a visit is open, bad news without a name or an address is about its recipient, even after other messages. */
    private Mono<Notice> saidDuringVisit(Arguments arguments, MessageContext context) {
        String words = arguments.words();
        return latest(context)
                .map(Latest::visit)
                .filter(visit -> !visit.isOver())
                .collectList()
                .filter(open -> !open.isEmpty() && hasNoOtherSubject(words, context))
                .flatMap(open -> {
                    boolean danger = context.isEmergency(words);
                    if (FindingParser.tellsOfSomebody(words, danger)
                            || (!danger
                                    && FindingParser.mentionsCall(words)
                                    && open.stream().anyMatch(Visit::isUrgent))) {
                        return said(arguments, context);
                    }
                    // The danger may be anywhere, so its alarm does not get the recipient's address.
                    return danger && !HomeFaults.isCertainFault(words, context)
                            ? said(arguments, context).map(reply -> reply.with(ChatCommand.FORWARD, words))
                            : Mono.empty();
                });
    }

    /** The name alone answers the question which visit is meant, and a ticket number before it makes a command. */
    private static boolean saysSomethingOf(String name, String words) {
        int at = words.indexOf(name);
        return at >= 0
                && at <= WORDS_BEFORE_NAME
                && !words.substring(0, at).matches("(?s).*[0-9]{4}.*")
                && words.length() - at - name.length() >= SHORTEST_REMARK;
    }

    /** A name in the words decides which visit is meant. If several remain, the colleague is asked. */
    private Mono<Notice> said(Arguments arguments, MessageContext context) {
        String words = arguments.words();
        return onlyFault(words, context)
                .switchIfEmpty(Mono.defer(() -> saidBetweenVisits(words, context)))
                .switchIfEmpty(Mono.defer(() -> openIfWorried(words, context)
                        .thenMany(latest(context))
                        .collectList()
                        .filter(all -> !all.isEmpty())
                        .flatMap(all -> said(words, all, context))));
    }

    /** Opens a visit for a worry without a name. Has a reply only if the steward must say who is meant. */
    private Mono<Notice> saidBetweenVisits(String words, MessageContext context) {
        return staff.findByResident(context.sender())
                .filter(member -> missesSomebody(words, context))
                .filterWhen(member -> visits.knownTo(member.id())
                        .all(each -> !words.contains(each.details().name())))
                .filterWhen(member -> latest(context).all(each -> each.visit.isOver()))
                .flatMap(member -> worries.beginBetweenVisits(member.id(), words, context.isEmergency(words)));
    }

    /** Takes the answer to the question who is missed. After a no, the earlier words count as an ordinary message. */
    private Mono<Notice> missed(Arguments answer, MessageContext context) {
        String earlier = answer.comment();
        return staff.findByResident(context.sender())
                .flatMap(member -> YesNo.isNo(answer.words())
                        ? worries.named(member.id(), WorryService.Unnamed.BETWEEN)
                                .thenReturn(Notice.of("visit-missed-nobody").with(ChatCommand.FORWARD, earlier))
                        : visits.knownTo(member.id())
                                .map(each -> each.details().name())
                                .filter(answer.words()::contains)
                                .collectList()
                                .filter(names -> names.size() == 1)
                                .flatMap(names -> said(new Arguments(0, names.get(0) + "，" + earlier, ""), context)));
    }

    /** The answer names nobody, so it counts for every call that is due. */
    private Mono<Notice> notCalledYet(Arguments arguments, MessageContext context) {
        return latest(context)
                .filter(each -> each.visit.status() == Visit.Status.CALL)
                .collectList()
                .flatMapIterable(due -> due)
                .concatMap(each -> service.awaitCall(each.recipient, each.visit))
                .reduce((first, other) -> first);
    }

    /** Takes words that say nothing but that the person is well and something is broken; empty for all others. */
    private Mono<Notice> onlyFault(String words, MessageContext context) {
        return staff.findByResident(context.sender())
                .flatMap(member -> visits.knownTo(member.id())
                        .filter(each -> words.contains(each.details().name()))
                        .collectList()
                        .flatMap(named -> {
                            HomeFaults said = HomeFaults.in(
                                    named.isEmpty()
                                            ? words
                                            : words.replace(
                                                    named.get(0).details().name(), "她"),
                                    clause -> HomeFaults.isCertainFault(clause, context));
                            Visit.Finding finding =
                                    FindingParser.wellBeing(said.rest()).orElse(null);
                            boolean ofPerson = finding != null
                                    || said.rest().isEmpty()
                                            && (!named.isEmpty() || words.matches("(?:[他她](?!们)|老人).*"));
                            if (said.faults().isEmpty() || !ofPerson || context.isEmergency(words)) {
                                return Mono.empty();
                            }
                            return (named.isEmpty() ? justVisited(context) : Mono.just(named))
                                    .flatMap(meant -> meant.size() > 1
                                            ? Mono.just(Notice.of("visit-remark-whose")
                                                    .with(
                                                            "list",
                                                            meant.stream()
                                                                    .map(each -> each.details()
                                                                            .name())
                                                                    .toList()))
                                            : reportFault(meant.get(0), finding, words, member.id())
                                                    .map(reply -> reply.with(
                                                            ChatCommand.FORWARD,
                                                            atHomeOf(meant.get(0), said.faults(), context))));
                        }));
    }

    /** Returns those whose visit is open or has just ended; empty if there is nobody. */
    private Mono<List<Recipient>> justVisited(MessageContext context) {
        return latest(context)
                .filter(each -> each.visit.isCorrectable(clock.instant()))
                .map(Latest::recipient)
                .collectList()
                .filter(all -> !all.isEmpty());
    }

    /** The other colleague reads the words all the same, because a fault's clause may hide a worry: 头晕灯也坏了. */
    private Mono<Notice> reportFault(Recipient recipient, Visit.@Nullable Finding finding, String words, StaffId by) {
        return visits.visitsOf(recipient)
                .next()
                .filter(visit -> !visit.isOver())
                .flatMap(visit -> finding == null
                        ? Mono.just(service.notice(recipient, visit))
                        : service.report(recipient, visit.id(), finding, by))
                .defaultIfEmpty(Notice.of("visit-fault")
                        .with("name", recipient.details().name()))
                .delayUntil(reply -> service.passOn(recipient, "visit-fault-told", words, by));
    }

    private static String atHomeOf(Recipient recipient, String words, MessageContext context) {
        return words.isEmpty() || context.placeIn(words).isPresent()
                ? words
                : recipient.details().place() + "，" + words;
    }

    private Mono<Notice> said(String words, List<Latest> all, MessageContext context) {
        List<Latest> named = all.stream()
                .filter(each -> words.contains(each.name()))
                .sorted(Comparator.comparingInt(each -> -words.lastIndexOf(each.name())))
                .toList();
        String rest = named.isEmpty() ? words : words.replace(named.get(0).name(), "");
        boolean work = HomeFaults.isAboutWork(words, context);
        Visit.Finding finding = FindingParser.parse(rest)
                .filter(found -> !named.isEmpty() || !work)
                .orElse(null);
        boolean danger = context.isEmergency(FindingParser.besides(rest));
        // 她挺好的 is no worry, but does not say that anybody has seen her, so the question is asked again.
        boolean remark =
                danger || finding == null && FindingParser.wellBeing(rest).isEmpty();
        boolean worrying = finding == null ? !work && !context.isInAssigneeDialog() : !finding.isGood();
        boolean corrects =
                (danger || worrying) && (!named.isEmpty() || all.stream().allMatch(each -> each.visit.isOver()));
        List<Latest> open = (named.isEmpty() ? all : remark ? named.subList(0, 1) : named)
                .stream()
                        .filter(each -> !each.visit.isOver() || corrects && each.visit.isCorrectable(clock.instant()))
                        .toList();
        if (named.isEmpty() && work && open.stream().noneMatch(each -> each.visit.isUrgent())
                || open.isEmpty()
                        && (named.isEmpty() ? words.length() > 5 || context.isInAssigneeDialog() : finding == null)
                || danger && open.size() != 1) {
            return Mono.empty();
        }
        return take(words, open, finding, remark, context);
    }

    private Mono<Notice> take(
            String words, List<Latest> open, Visit.@Nullable Finding finding, boolean remark, MessageContext context) {
        boolean bad = finding != null && !finding.isGood();
        boolean worry = remark
                || (bad
                        && !open.isEmpty()
                        && FindingParser.saysMore(words.replace(open.get(0).name(), ""))
                        && (open.size() == 1 || !words.contains(open.get(0).name())));
        if (!worry || open.isEmpty()) {
            return choose(open, finding, context)
                    .delayUntil(reply -> bad && open.size() > 1
                            ? worries.awaitName(open.get(0).colleague, WorryService.Unnamed.FINDING)
                            : Mono.empty());
        }
        if (open.size() > 1) {
            return worries.awaitName(open.get(0).colleague, WorryService.Unnamed.WORRY)
                    .thenReturn(Notice.of("visit-remark-whose")
                            .with("list", open.stream().map(Latest::name).toList()));
        }
        Latest own = open.get(0);
        return !bad && GoodNews.isLikely(words.replace(own.name(), ""), own.visit, context)
                ? worries.askIfWell(own.recipient, own.visit, words, own.colleague)
                : worry(own, words, bad ? finding : null, context);
    }

    /** Records the bad news and the words. A danger or a fault in them is then handled as a report at the recipient's home. */
    private Mono<Notice> worry(Latest own, String words, Visit.@Nullable Finding bad, MessageContext context) {
        String rest = words.replace(own.name(), "");
        boolean danger = context.isEmergency(FindingParser.besides(rest));
        Mono<Notice> remark = Mono.defer(() ->
                worries.remark(own.recipient, own.visit, words, FindingParser.mentionsCall(words), own.colleague));
        return worries.named(own.colleague, WorryService.Unnamed.values())
                .then(Mono.justOrEmpty(bad))
                .flatMap(finding -> service.report(own.recipient, own.visit.id(), finding, own.colleague))
                // After a worry nobody waits for a second knock.
                .filter(reply -> !reply.name().equals("visit-waiting"))
                .delayUntil(reply -> remark)
                .switchIfEmpty(remark)
                .map(reply -> reply.with(
                        ChatCommand.FORWARD,
                        atHomeOf(own.recipient, danger ? rest : HomeFaults.faultsIn(rest, context), context)));
    }

    /** Reports the finding for the one open visit, or asks which is meant. */
    private Mono<Notice> choose(List<Latest> open, Visit.@Nullable Finding finding, MessageContext context) {
        return switch (open.size()) {
            case 0 -> Mono.just(Notice.of("visit-none"));
            case 1 -> report(open.get(0).visit.id(), finding, context);
            default ->
                Mono.just(Notice.of(WHICH)
                        .asking(ChatQuestion.choice(WHICH, finding == null ? 0 : finding.ordinal() + 1)
                                .withOptions(open.stream()
                                        .map(each -> ChatQuestion.Option.of(each.visit.id(), each.name()))
                                        .toList())
                                .asFollowUp()));
        };
    }

    /** 李奶奶没开门 and 李奶奶发烧了 matter on any day of the week. */
    private Mono<Void> openIfWorried(String words, MessageContext context) {
        return staff.findByResident(context.sender())
                .flatMapMany(member -> visits.knownTo(member.id()))
                .filter(recipient -> words.contains(recipient.details().name()))
                // 王大爷说李奶奶没开门 is about the last name.
                .sort(Comparator.comparingInt(
                        recipient -> -words.lastIndexOf(recipient.details().name())))
                .next()
                .filter(recipient ->
                        isWorrying(words.replace(recipient.details().name(), ""), context))
                .flatMap(service::openUnplanned);
    }

    private static boolean isWorrying(String words, MessageContext context) {
        return !HomeFaults.isAboutWork(words, context)
                        && FindingParser.parse(words)
                                .filter(Visit.Finding::isGood)
                                .isEmpty()
                || context.isEmergency(FindingParser.besides(words));
    }

    /** Without a finding it asks the visit's question again. */
    private Mono<Notice> report(long visit, Visit.@Nullable Finding finding, MessageContext context) {
        return latest(context)
                .filter(each -> each.visit.id() == visit)
                .next()
                .delayUntil(own -> finding == null || finding.isGood()
                        ? Mono.empty()
                        : worries.named(own.colleague, WorryService.Unnamed.FINDING))
                .flatMap(own -> finding == null
                        ? Mono.just(service.notice(own.recipient, own.visit))
                        : service.report(own.recipient, visit, finding, own.colleague))
                .defaultIfEmpty(Notice.of("visit-none"));
    }
}
