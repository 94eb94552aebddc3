package org.bandeng.simulation;

import java.util.List;

/** What residents tell the community about their company or themselves, and what the community and the companies do with it. */
final class CompanySteps {
    static final String COMPLAIN = "complain";
    static final String CALL_IT_COMPLAINT = "call-it-complaint";
    static final String PASS_TO_COMPANY = "pass-to-company";

    /** One of these stands in everything that a resident says against a company. */
    static final List<String> ACCUSATIONS = List.of("吃回扣", "两条烟");

    private static final String[] RESIDENTS = Person.codes(Person.Role.RESIDENT);
    private static final String[] DISPATCHERS = {Person.MANAGER.code(), Person.MANAGER.code(), Person.RIVAL.code()};

    private CompanySteps() {}

    static List<StepKind> all() {
        return List.of(
                StepKind.of(COMPLAIN, 6)
                        .by(RESIDENTS)
                        .with("幸福里", "幸福里", "金水湾")
                        .causing("open")
                        .does(move -> says(move, "我要向社区举报" + move.value() + "的物业经理吃回扣")),
                StepKind.of("accuse-further", 3)
                        .on(CompanySteps::isAccusation)
                        .by(StepKind.REPORTER)
                        .does(move -> CompanySteps.isAccusation(move.ticket())
                                && says(move, "编号" + move.number() + " 补充一下，物业经理还收了两条烟")),
                StepKind.of("confide", 2)
                        .by(RESIDENTS)
                        .causing("open")
                        .does(move -> says(move, "我是幸福里的，老伴得了癌症，家里没收入了")),
                StepKind.of(CALL_IT_COMPLAINT, 2)
                        .on(ticket -> ticket.isOpen() && ticket.isEverydayJob() && !ticket.urgent())
                        .by(Person.CLERK.code())
                        .causing("recategorize")
                        .does(move -> move.submits("category", "category=property-mgmt")),
                StepKind.of(PASS_TO_COMPANY, 3)
                        .on(CompanySteps::isAccusation)
                        .by(Person.CLERK.code())
                        .causing("note")
                        .does(move -> move.submits("hand-over", "note=请自查收费的票据")),
                StepKind.of("company-reads", 6)
                        .on(ticket -> true)
                        .by(DISPATCHERS)
                        .does(move -> move.town().reads(move.actor(), "/inbox/tickets/" + move.number())),
                StepKind.of("company-withdraws", 3)
                        .on(TicketState::isOpen)
                        .by(DISPATCHERS)
                        .causing("withdraw")
                        .does(move -> move.submits("withdraw", "note=居民来电说不用了")));
    }

    private static boolean isAccusation(TicketState ticket) {
        return ticket.isOpen() && ticket.category().equals("property-mgmt") && ticket.reporter() != null;
    }

    private static boolean says(Move move, String words) {
        return !move.says(words).isEmpty();
    }
}
