package org.bandeng.interpreter.policy;

import static org.bandeng.interpreter.policy.Scope.ALL;
import static org.bandeng.interpreter.policy.Scope.MATTER_TEXT;
import static org.bandeng.interpreter.policy.Scope.MATTER_WORDS;
import static org.bandeng.interpreter.policy.Scope.TEXT;
import static org.bandeng.interpreter.policy.Scope.WORDS;

import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.bandeng.data.Coded;

/**
 * All rules, in the order in which they run. A rule's {@link Phase} says whose choice it may change, and its {@link Scope} which
 * messages it reads. Each has one sentence of purpose in {@code messages.properties}, under {@code rule.CODE}.
 */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
public enum Rule implements Coded {
    NAMED_TICKET(Phase.CONSENT, ALL, turn -> turn.reading(new ReadingRules(turn).aboutNamedTicket())),
    AWAITED_TEXT(Phase.CONSENT, ALL, turn -> turn.reading(new ReadingRules(turn).withAwaitedText())),
    OUTAGE_OFFER(Phase.CONSENT, ALL, turn -> new ReadingRules(turn).withOutageOffer()),
    MAYBE_REPORT(Phase.CONSENT, TEXT, turn -> new ReadingRules(turn).asReport()),
    ALARM(Phase.CONSENT, ALL, turn -> deciding(turn, new DangerRules(turn).alarm())),
    PLAIN_ANSWER(Phase.CONSENT, ALL, PlainAnswers::new, PlainAnswers::apply),
    THRESHOLD(Phase.CONSENT, TEXT, turn -> deciding(turn, new ThresholdRule(turn).apply())),
    STATED_RATING(Phase.CONSENT, TEXT, RatingRules::new, RatingRules::stated),
    RATING_TAKEN_BACK(Phase.CONSENT, WORDS, RatingRules::new, RatingRules::takenBack),
    CLERKS_ANSWER(Phase.CONSENT, ALL, RatingRules::new, RatingRules::clerksAnswer),
    CONFIRMATION(Phase.CONSENT, ALL, ConfirmationRules::new, ConfirmationRules::confirm),
    WHICH_TICKET(Phase.CONSENT, ALL, ConfirmationRules::new, ConfirmationRules::whichTicket),
    MERGE(Phase.CONSENT, MATTER_TEXT, SeveralTickets::new, SeveralTickets::merge),

    OTHER_PROBLEM(Phase.REPAIR, MATTER_TEXT, CorrectedProblems::new, CorrectedProblems::apply),
    REPORT_PARTS(Phase.REPAIR, MATTER_TEXT, ReportParts::new, ReportParts::apply),
    MAYBE_TODAY(Phase.REPAIR, TEXT, turn -> deciding(turn, new ReadingRules(turn).forToday())),
    POLITE_WORDS(Phase.REPAIR, MATTER_TEXT, ToneRules::new, ToneRules::politeness),
    AFTER_ANSWER(Phase.REPAIR, MATTER_TEXT, WordingRules::new, WordingRules::afterAnswer),
    ONLY_ASKED(Phase.REPAIR, TEXT, WordingRules::new, WordingRules::onlyAsked),
    SHARPENED_ENQUIRY(Phase.REPAIR, TEXT, WordingRules::new, WordingRules::sharpenedEnquiry),

    COMPANY_COMPLAINT(Phase.MATTER, MATTER_TEXT, CompanyComplaint::new, CompanyComplaint::apply),
    REPEATED_REPORT(Phase.MATTER, MATTER_WORDS, RepeatedReports::new, RepeatedReports::apply),
    ALL_TICKETS(Phase.MATTER, MATTER_WORDS, SeveralTickets::new, SeveralTickets::forAll),
    ANGER(Phase.MATTER, MATTER_TEXT, ToneRules::new, ToneRules::anger),
    PRIVATE_MATTER(Phase.MATTER, MATTER_TEXT, PrivateMatterRule::new, PrivateMatterRule::apply),
    ACCUSATION(Phase.MATTER, MATTER_TEXT, AccusationRule::new, AccusationRule::keptWhole),
    ERASURE(Phase.MATTER, WORDS, WordingRules::new, WordingRules::erasure),
    UNKNOWN_JOB(Phase.MATTER, TEXT, WordingRules::new, WordingRules::unknownJob),
    COLLEAGUE_WORDS(Phase.MATTER, ALL, turn -> turn.as(JobRule::new).apply()),

    QUESTIONS(Phase.SUBJECT, WORDS, turn -> turn.withDecision(QuestionRule.apply(turn))),
    UNKNOWN_TICKET(Phase.SUBJECT, MATTER_TEXT, WordingRules::new, WordingRules::unknownTicket),
    SUBJECT(Phase.SUBJECT, TEXT, turn -> turn.as(SubjectRule::new).apply()),
    ANSWER_TO_ASSIGNEE(Phase.SUBJECT, ALL, turn -> turn.as(AssigneesAnswer::new).apply()),
    PRIVATE_ADDITION(Phase.SUBJECT, MATTER_TEXT, PrivateAdditionRule::new, PrivateAdditionRule::apply),
    OPENING_WORDS(Phase.SUBJECT, TEXT, WordingRules::new, WordingRules::opening),

    DANGER_QUESTION(Phase.DANGER, WORDS, turn -> deciding(turn, new DangerRules(turn).question())),

    REOPENING(Phase.FACTS, ALL, ConfirmationRules::new, ConfirmationRules::reopening),
    DRAFT_PLACE(Phase.FACTS, TEXT, DraftPlaceRule::new, DraftPlaceRule::apply),
    TICKET_PLACE(Phase.FACTS, TEXT, PlaceRule::new, PlaceRule::apply),
    ESTATE(Phase.FACTS, ALL, EstateRule::new, EstateRule::apply),
    REPORT_PLACE(Phase.FACTS, ALL, turn -> deciding(turn, new ReportPlaceRule(turn).apply())),
    PHONE(Phase.FACTS, ALL, turn -> deciding(turn, new PhoneRule(turn).apply())),
    PROTEST(Phase.FACTS, WORDS, ProtestRule::new, ProtestRule::apply),
    TODAY(Phase.FACTS, ALL, TodayRule::new, TodayRule::apply),
    PARKING(Phase.FACTS, ALL, ParkingRule::new, ParkingRule::apply),
    STORY(Phase.FACTS, MATTER_TEXT, StoryRule::new, StoryRule::apply),
    REGISTER_FIRST(Phase.FACTS, ALL, RegisterFirst::new, RegisterFirst::apply),
    OUTAGE(Phase.FACTS, ALL, turn -> turn.attempting(new OutageRule(turn).attempts())),
    OWN_PART(
            Phase.FACTS, TEXT, turn -> turn.attempting(turn.as(OwnPartRule::new).attempts())),
    UNKNOWN_WORDS(
            Phase.FACTS,
            ALL,
            turn -> turn.withDecision(turn.as(UnknownWords::new).apply())),
    UNSURE_WORDS(
            Phase.FACTS,
            MATTER_TEXT,
            turn -> turn.withDecision(turn.as(UnsureWords::new).apply())),
    COMMENT_KIND(
            Phase.FACTS,
            TEXT,
            turn -> turn.withDecision(turn.as(CommentKindRule::new).apply())),
    PRIVATE_FOLLOW_UP(Phase.FACTS, MATTER_WORDS, PrivateFollowUpRule::new, PrivateFollowUpRule::apply),
    ACCUSATION_APART(
            Phase.FACTS, MATTER_TEXT, turn -> turn.as(AccusationRule::new).keptApart()),
    MOVE_AWAY(Phase.FACTS, TEXT, turn -> turn.as(MoveAwayRule::new).apply()),
    REMARK(Phase.FACTS, WORDS, RemarkRule::new, RemarkRule::apply),
    DECLINED_SURVEY(Phase.FACTS, ALL, DeclinedSurvey::new, DeclinedSurvey::apply),

    ALARM_GUARD(Phase.GUARD, ALL, AlarmGuard::apply);

    private final Phase phase;
    private final Scope scope;
    private final UnaryOperator<Turn> change;

    Rule(Phase phase, Scope scope, UnaryOperator<Turn> change) {
        this.phase = phase;
        this.scope = scope;
        this.change = change;
    }

    <T> Rule(Phase phase, Scope scope, Turn.View<T> rules, Function<T, Decision> rule) {
        this(phase, scope, turn -> deciding(turn, rule.apply(turn.as(rules))));
    }

    /** A rule may find a danger or a telephone number in words that their subject was to get, so the subject is asked again. */
    private static Turn deciding(Turn turn, Decision changed) {
        Turn next = turn.withDecision(changed);
        return turn.attempts().isEmpty() || changed.equals(turn.decision())
                ? next
                : next.withAttempts(next.as(SubjectRule::new).attempts());
    }

    public Phase phase() {
        return phase;
    }

    Turn applyTo(Turn turn) {
        return phase.takes(turn) && scope.covers(turn) ? change.apply(turn) : turn;
    }
}
