package org.bandeng.visit.chat;

import static org.bandeng.conversation.command.ChatCommand.Flag.CONFIDENTIAL;
import static org.bandeng.conversation.command.ChatCommand.Flag.URGENT;
import static org.bandeng.conversation.command.ChatCommand.typed;

import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatCommand.Arguments;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.visit.Recipient;
import org.bandeng.visit.Visit;
import org.bandeng.visit.VisitRepository;
import org.bandeng.visit.VisitService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Takes what stewards and coordinators say about a visit, before any other dialog. Nobody else reads it. */
@Component
@RequiredArgsConstructor
class VisitCommands implements ChatFeature {

    private static final String WHICH = "visit-which";

    private final VisitService service;
    private final VisitRepository visits;
    private final StaffRepository staff;
    private final Clock clock;

    /** A recipient's latest visit, and the colleague who writes. */
    private record Latest(Recipient recipient, Visit visit, StaffId colleague) {}

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                typed("(?:今天)?看望(?:谁|名单)?", this::said, URGENT, CONFIDENTIAL),
                typed(FindingParser.ANY, this::said, URGENT, CONFIDENTIAL),
                answer(VisitService.DOOR, Visit.Finding.SEEN, Visit.Finding.NO_ANSWER),
                answer(VisitService.PHONE, Visit.Finding.REACHED, Visit.Finding.NOT_REACHED),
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

    /** 行 only says that the colleague will go, so good news needs the option's own words. */
    private ChatCommand answer(String name, Visit.Finding good, Visit.Finding bad) {
        ChatCommand.Action action = (said, context) ->
                report(said.number(), said.option() != 1 ? bad : said.comment().isEmpty() ? good : null, context);
        return ChatCommand.of(name, action, URGENT, CONFIDENTIAL, ChatCommand.Flag.STRICT);
    }

    private Flux<Latest> latest(MessageContext context) {
        return staff.findByResident(context.sender()).flatMapMany(member -> visits.knownTo(member.id())
                .concatMap(recipient ->
                        visits.visitsOf(recipient).next().map(visit -> new Latest(recipient, visit, member.id()))));
    }
    /** A name in the words decides which visit is meant. If several remain, the colleague is asked. */
    private Mono<Notice> said(Arguments arguments, MessageContext context) {
        String words = arguments.words();
        return openIfWorried(words, context)
                .thenMany(latest(context))
                .collectList()
                .filter(all -> !all.isEmpty())
                .flatMap(all -> {
                    List<Latest> named = all.stream()
                            .filter(each ->
                                    words.contains(each.recipient.details().name()))
                            .toList();
                    String rest = named.isEmpty()
                            ? words
                            : words.replace(named.get(0).recipient.details().name(), "");
                    Visit.Finding finding = FindingParser.parse(rest)
                            .filter(found -> !named.isEmpty() || !FindingParser.isAboutWork(words))
                            .orElse(null);
                    boolean danger = context.isEmergency(FindingParser.besides(rest));
                    boolean corrects = finding != null
                            && !finding.isGood()
                            && (!named.isEmpty() || all.stream().allMatch(each -> each.visit.isOver()));
                    List<Latest> open = (named.isEmpty() ? all : named)
                            .stream()
                                    .filter(each -> !each.visit.isOver()
                                            || corrects && each.visit.isCorrectable(clock.instant()))
                                    .toList();
                    if (named.isEmpty()
                                    && (FindingParser.isAboutWork(words)
                                                    && open.stream().noneMatch(each -> each.visit.isUrgent())
                                            || open.isEmpty() && (words.length() > 5 || context.isInAssigneeDialog()))
                            || danger && open.size() != 1) {
                        return Mono.empty();
                    }
                    if (open.size() == 1
                            && (danger
                                    || finding == null
                                            && !words.contains("看望")
                                            && !open.get(0).visit.isUrgent())) {
                        Latest own = open.get(0);
                        String place = context.placeIn(rest).isPresent()
                                ? ""
                                : own.recipient.details().place() + "，";
                        return service.remark(own.recipient, own.visit, words, own.colleague)
                                .map(reply -> reply.with(ChatCommand.FORWARD, danger ? place + rest : ""));
                    }
                    return switch (open.size()) {
                        case 0 -> Mono.just(Notice.of("visit-none"));
                        case 1 -> report(open.get(0).visit.id(), finding, context);
                        default ->
                            Mono.just(Notice.of(WHICH)
                                    .asking(ChatQuestion.choice(WHICH, finding == null ? 0 : finding.ordinal() + 1)
                                            .withOptions(open.stream()
                                                    .map(each -> ChatQuestion.Option.of(
                                                            each.visit.id(),
                                                            each.recipient
                                                                    .details()
                                                                    .name()))
                                                    .toList())
                                            .asFollowUp()));
                    };
                });
    }
    /** 李奶奶没开门 matters on any day of the week. */
    private Mono<Void> openIfWorried(String words, MessageContext context) {
        return Mono.justOrEmpty(FindingParser.parse(words))
                .filter(finding -> !finding.isGood() && !FindingParser.isAboutWork(words))
                .flatMap(bad -> staff.findByResident(context.sender()))
                .flatMapMany(member -> visits.knownTo(member.id()))
                .filter(recipient -> words.contains(recipient.details().name()))
                // 王大爷说李奶奶没开门 is about the last name.
                .sort(Comparator.comparingInt(
                        recipient -> -words.lastIndexOf(recipient.details().name())))
                .next()
                .flatMap(service::openUnplanned);
    }

    /** Without a finding it asks the visit's question again. */
    private Mono<Notice> report(long visit, Visit.@Nullable Finding finding, MessageContext context) {
        return latest(context)
                .filter(each -> each.visit.id() == visit)
                .next()
                .flatMap(own -> finding == null
                        ? Mono.just(service.notice(own.recipient, own.visit))
                        : service.report(own.recipient, visit, finding, own.colleague))
                .defaultIfEmpty(Notice.of("visit-none"));
    }
}
