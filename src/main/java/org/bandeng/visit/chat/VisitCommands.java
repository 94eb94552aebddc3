package org.bandeng.visit.chat;

import static org.bandeng.conversation.ChatCommand.Flag.CONFIDENTIAL;
import static org.bandeng.conversation.ChatCommand.Flag.URGENT;
import static org.bandeng.conversation.ChatCommand.typed;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.community.StaffAccounts;
import org.bandeng.community.StaffId;
import org.bandeng.conversation.ChatCommand;
import org.bandeng.conversation.ChatCommand.Arguments;
import org.bandeng.conversation.ChatFeature;
import org.bandeng.conversation.MessageContext;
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
class VisitCommands implements ChatFeature {

    private static final String WHICH = "visit-which";

    private final VisitService service;
    private final VisitRepository visits;
    private final StaffAccounts staff;

    VisitCommands(VisitService service, VisitRepository visits, StaffAccounts staff) {
        this.service = service;
        this.visits = visits;
        this.staff = staff;
    }

    /** A recipient's latest visit, and the colleague who writes. */
    private record Latest(Recipient recipient, Visit visit, StaffId colleague) {}

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                typed("(?:今天)?看望(?:谁|名单)?", this::said, URGENT, CONFIDENTIAL),
                typed(FindingParser.ANY, this::said, URGENT, CONFIDENTIAL),
                ChatCommand.of(
                        VisitService.DOOR,
                        (arguments, context) -> report(
                                arguments.number(),
                                arguments.option() == 1 ? Visit.Finding.SEEN : Visit.Finding.NO_ANSWER,
                                context),
                        URGENT,
                        CONFIDENTIAL),
                ChatCommand.of(
                        VisitService.PHONE,
                        (arguments, context) -> report(
                                arguments.number(),
                                arguments.option() == 1 ? Visit.Finding.REACHED : Visit.Finding.NOT_REACHED,
                                context),
                        URGENT,
                        CONFIDENTIAL),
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

    private Flux<Latest> latest(MessageContext context) {
        return staff.inWeChat(context.sender()).flatMapMany(member -> visits.knownTo(member.id())
                .concatMap(recipient ->
                        visits.visitsOf(recipient).next().map(visit -> new Latest(recipient, visit, member.id()))));
    }
    /** A name in the words decides which visit is meant. If several remain, the colleague is asked. */
    private Mono<Notice> said(Arguments arguments, MessageContext context) {
        String words = arguments.words();
        return latest(context).collectList().filter(all -> !all.isEmpty()).flatMap(all -> {
            List<Latest> named = all.stream()
                    .filter(each -> words.contains(each.recipient.details().name()))
                    .toList();
            List<Latest> open = (named.isEmpty() ? all : named)
                    .stream().filter(each -> !each.visit.isOver()).toList();
            if (named.isEmpty()
                    && (FindingParser.isAboutWork(words) && open.stream().noneMatch(each -> each.visit.isUrgent())
                            || open.isEmpty() && (words.length() > 5 || context.isAtWork()))) {
                return Mono.empty();
            }
            Visit.Finding finding = FindingParser.parse(words)
                    .filter(found -> !named.isEmpty() || !FindingParser.isAboutWork(words))
                    .filter(found -> !found.isGood() || !context.isDanger(FindingParser.besides(words)))
                    .orElse(null);
            return switch (open.size()) {
                case 0 -> Mono.just(Notice.of("visit-none"));
                case 1 -> report(open.get(0).visit.id(), finding, context);
                default ->
                    Mono.just(Notice.of(WHICH)
                            .asking(ChatQuestion.choice(WHICH, finding == null ? 0 : finding.ordinal() + 1)
                                    .withOptions(open.stream()
                                            .map(each -> ChatQuestion.Option.of(
                                                    each.visit.id(),
                                                    each.recipient.details().name()))
                                            .toList())
                                    .asFollowUp()));
            };
        });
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
