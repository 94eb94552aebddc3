package org.bandeng.simulation;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What residents do, all of it in the chat. */
final class ResidentSteps {

    /** An answer to a proposed visit: a refusal and another time in one sentence. */
    static final String COUNTER_PROPOSAL = "明天上午我不在家，下午三点以后行吗";

    static final String WITHOUT_PLACE = "我家暖气三天不热了";
    static final String FOR_A_PERSON = "转人工";

    private static final String[] RESIDENTS = Person.codes(Person.Role.RESIDENT);

    private ResidentSteps() {}

    static List<StepKind> all() {
        return Stream.of(reports(), visits(), followUps(), ofNeighbours(), typedAnswers())
                .flatMap(List::stream)
                .toList();
    }

    private static List<StepKind> reports() {
        return List.of(
                report("report-flat", 10).does(move -> reports(move, flat(move) + "我家厨房水龙头坏了")),
                report("report-stairwell", 5).does(move -> reports(move, stairwell(move) + "楼道灯坏了")),
                report("report-today", 2).does(move -> reports(move, stairwell(move) + "门口消防通道被车堵住了")),
                report("report-emergency", 2).does(move -> reports(move, flat(move) + "水管爆了，水止不住")),
                report("report-dispute", 2).does(move -> reports(move, stairwell(move) + "楼上302每天半夜吵")),
                report("report-elsewhere", 2).does(move -> reports(move, "金水湾" + stairwell(move) + "楼道灯坏了")),
                report("wait-after-bare-building", 2)
                        .does(move -> answered(move.says("7号楼1单元门口垃圾没人收"))
                                && move.town().passes(Duration.ofMinutes(31))),
                report("wait-after-vague-report", 4)
                        .does(move ->
                                reports(move, WITHOUT_PLACE) && move.town().passes(Duration.ofMinutes(31))),
                StepKind.of("ask-person", 3).by(RESIDENTS).does(move -> answered(move.says(FOR_A_PERSON))),
                StepKind.of("join", 12)
                        .on(ticket -> ticket.isOpen() && ticket.category().equals("lighting"))
                        .by(RESIDENTS)
                        .causing("join")
                        .does(move ->
                                move.says(move.ticket().stairwell() + "楼道灯不亮了").contains("已经报过")
                                        && answered(move.says("是"))),
                StepKind.of("state-home", 4).by(RESIDENTS).does(move -> {
                    String answer = move.says("我住幸福里" + flat(move));
                    // A job tells a newcomer of the outages within seconds.
                    move.town().passes(Duration.ZERO);
                    return answer.contains("记下了");
                }),
                StepKind.of("unfollow", 2)
                        .by(Person.LI.code(), Person.MA.code())
                        .does(move -> {
                            move.town().unfollows(move.actor());
                            return true;
                        }));
    }

    private static List<StepKind> visits() {
        return List.of(
                own("ask-visit", 6, TicketState::isOpen, "schedule")
                        .with(Move.VISITS)
                        .does(move -> writes(move, move.spokenVisit() + "来吧")),
                own("agree-visit", 30, ResidentSteps::isAsked, "schedule/visit-agreed")
                        .does(move -> move.tapsOffered("appointment-confirm", "这个时间可以")),
                own("refuse-visit", 14, ResidentSteps::isAsked, "schedule/visit-declined")
                        .does(move -> move.tapsOffered("appointment-decline", "这个时间不行")),
                own("counter-visit", 8, ResidentSteps::isAsked, "schedule|add")
                        .does(move -> answered(move.says(COUNTER_PROPOSAL))),
                own("cancel-visit", 3, TicketState::hasVisit, "schedule/visit-cancelled")
                        .does(move -> answered(move.says("取消上门 " + move.number()))));
    }

    private static List<StepKind> followUps() {
        return List.of(
                own("correct-place", 4, TicketState::isOpen, "relocate")
                        .with(Move.STAIRWELLS)
                        .does(move -> writes(move, "地址说错了，是" + move.stairwell())),
                own("correct-estate", 2, TicketState::isOpen, "relocate")
                        .with("幸福里", "金水湾")
                        .does(move -> writes(move, "说错了，是" + move.value())),
                own("urge", 2, TicketState::isOpen, "urge").does(move -> writes(move, "怎么还没人来，催一下")),
                own("ask-progress", 2, TicketState::isOpen, "").does(move -> answered(move.says("查进度"))),
                own("withdraw", 3, TicketState::isOpen, "withdraw")
                        .does(move -> answered(move.says("撤回 " + move.number()))),
                own("restore", 4, ticket -> ticket.is("withdrawn"), "restore")
                        .does(move -> answered(move.says("恢复 " + move.number()))),
                own("rate", 6, ticket -> ticket.is("resolved"), "rate")
                        .with("5", "5", "4", "2")
                        .does(ResidentSteps::rates),
                StepKind.of("rate-shared", 8)
                        .on(ticket -> ticket.is("resolved", "closed")
                                && !ticket.followers().isEmpty())
                        .by(StepKind.FOLLOWER)
                        .with("5", "4", "2", "2")
                        .causing("rate")
                        .does(ResidentSteps::rates));
    }

    private static List<StepKind> ofNeighbours() {
        return List.of(
                joined("neighbour-withdraws", 3).does(move -> answered(move.says("撤回 " + move.number()))),
                joined("neighbour-corrects", 3)
                        .with(Move.STAIRWELLS)
                        .does(move -> writes(move, "地址说错了，是" + move.stairwell())),
                own("withdraw-shared", 6, ResidentSteps::isShared, "")
                        .does(move -> answered(move.says("撤回 " + move.number()))),
                own("correct-shared", 6, ResidentSteps::isShared, "")
                        .with(Move.STAIRWELLS)
                        .does(move -> writes(move, "说错了，是" + move.stairwell())));
    }

    /** People also type these when they have not seen the question, because they mean something else. */
    private static List<StepKind> typedAnswers() {
        return List.of(
                own("type-score", 10, ticket -> ticket.is("resolved"), "rate")
                        .with("5", "5", "2")
                        .does(move -> answered(move.says(move.value()))),
                own("type-yes", 10, ResidentSteps::isAsked, "schedule/visit-agreed")
                        .does(move -> answered(move.says("可以"))),
                StepKind.of("read-messages", 12)
                        .by(Person.codes(Person.Role.RESIDENT, Person.Role.STEWARD))
                        .does(move -> answered(move.says("消息"))));
    }

    private static StepKind joined(String name, int weight) {
        return StepKind.of(name, weight).on(ResidentSteps::isShared).by(StepKind.FOLLOWER);
    }

    private static boolean isShared(TicketState ticket) {
        return ticket.isOpen() && !ticket.followers().isEmpty();
    }

    private static StepKind report(String name, int weight) {
        return StepKind.of(name, weight).by(RESIDENTS).causing("open");
    }

    private static StepKind own(String name, int weight, Predicate<TicketState> suits, String event) {
        return StepKind.of(name, weight)
                .on(suits.and(ticket -> ticket.reporter() != null))
                .by(StepKind.REPORTER)
                .causing(event);
    }

    private static boolean isAsked(TicketState ticket) {
        return ticket.proposedBy().equals("staff");
    }

    private static String stairwell(Move move) {
        return move.town().building(move.actor().building) + move.actor().unit;
    }

    private static String flat(Move move) {
        return stairwell(move) + move.actor().room;
    }

    private static boolean reports(Move move, String words) {
        String first = move.says(words);
        boolean tells = first.contains("是哪个小区？") && !words.equals(WITHOUT_PLACE);
        String answer = tells ? move.says("幸福里") : first;
        return answered(answer.contains("已经报过") ? move.says("不是") : answer);
    }

    private static boolean writes(Move move, String words) {
        return answered(move.says("编号" + move.number() + " " + words));
    }

    private static boolean rates(Move move) {
        String answer = move.town()
                .chooses(move.actor(), move.ticket(), "rate:" + move.number() + ":" + move.value(), move.value())
                .orElse("");
        if (answer.contains("回复“没有”")) {
            move.says(move.value().equals("2") ? "三楼的还是不亮" : "没有");
        }
        return answered(answer);
    }

    private static boolean answered(String answer) {
        return !answer.isEmpty();
    }
}
