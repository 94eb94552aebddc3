package org.bandeng.interpreter.policy;

import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.bandeng.data.Coded;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Repair;

/**
 * All rules, in the order in which they run. Each has one sentence of purpose in {@code messages.properties}, under {@code rule.CODE}.
 * The rules that keep a guess from dropping or destroying anything come last.
 */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
public enum Rule implements Coded {
    NAMED_TICKET(Scope.ALL, turn -> turn.reading(new ReadingRules(turn).aboutNamedTicket())),
    AWAITED_TEXT(Scope.ALL, turn -> turn.reading(new ReadingRules(turn).withAwaitedText())),
    OUTAGE_OFFER(Scope.ALL, turn -> new ReadingRules(turn).withOutageOffer()),
    MAYBE_REPORT(Scope.LEARNED, turn -> new ReadingRules(turn).asReport()),

    ALARM(Scope.ALL, turn -> deciding(turn, new DangerRules(turn).alarm())),
    PLAIN_ANSWER(Scope.ALL, PlainAnswers::new, PlainAnswers::apply),
    THRESHOLD(Scope.GUESS, turn -> deciding(turn, new ThresholdRule(turn).apply())),
    STATED_RATING(Scope.GUESS, RatingRules::new, RatingRules::stated),
    RATING_TAKEN_BACK(Scope.WORDS, RatingRules::new, RatingRules::takenBack),
    CLERKS_ANSWER(Scope.ALL, RatingRules::new, RatingRules::clerksAnswer),
    CONFIRMATION(Scope.ALL, ConfirmationRules::new, ConfirmationRules::confirm),
    WHICH_TICKET(Scope.ALL, ConfirmationRules::new, ConfirmationRules::whichTicket),
    MERGE(Scope.GUESSED_MATTER, SeveralTickets::new, SeveralTickets::merge),
    OTHER_PROBLEM(Scope.LEARNED_MATTER, CorrectedProblems::new, CorrectedProblems::apply),
    REPORT_PARTS(Scope.LEARNED_MATTER, ReportParts::new, ReportParts::apply),
    COMPANY_COMPLAINT(Scope.GUESSED_MATTER, CompanyComplaint::new, CompanyComplaint::apply),
    MAYBE_TODAY(Scope.LEARNED, turn -> deciding(turn, new ReadingRules(turn).forToday())),
    REPEATED_REPORT(Scope.MATTER, RepeatedReports::new, RepeatedReports::apply),
    POLITE_WORDS(Scope.LEARNED_MATTER, ToneRules::new, ToneRules::politeness),
    ALL_TICKETS(Scope.MATTER, SeveralTickets::new, SeveralTickets::forAll),
    ANGER(Scope.GUESSED_MATTER, ToneRules::new, ToneRules::anger),
    PRIVATE_MATTER(Scope.GUESSED_MATTER, PrivateMatterRule::new, PrivateMatterRule::apply),
    ACCUSATION(Scope.GUESSED_MATTER, AccusationRule::new, AccusationRule::keptWhole),
    ERASURE(Scope.WORDS, WordingRules::new, WordingRules::erasure),
    UNKNOWN_JOB(Scope.GUESS, WordingRules::new, WordingRules::unknownJob),
    AFTER_ANSWER(Scope.LEARNED_MATTER, WordingRules::new, WordingRules::afterAnswer),
    COLLEAGUE_WORDS(Scope.ALL, turn -> turn.as(JobRule::new).apply()),
    ONLY_ASKED(Scope.LEARNED, WordingRules::new, WordingRules::onlyAsked),
    QUESTIONS(Scope.WORDS, turn -> turn.withDecision(QuestionRule.apply(turn))),
    UNKNOWN_TICKET(Scope.GUESSED_MATTER, WordingRules::new, WordingRules::unknownTicket),
    SHARPENED_ENQUIRY(Scope.LEARNED, WordingRules::new, WordingRules::sharpenedEnquiry),
    SUBJECT(Scope.GUESS, turn -> turn.as(SubjectRule::new).apply()),
    ANSWER_TO_ASSIGNEE(Scope.ALL, AssigneesAnswer::new, AssigneesAnswer::apply),
    PRIVATE_ADDITION(Scope.GUESSED_MATTER, PrivateAdditionRule::new, PrivateAdditionRule::apply),
    OPENING_WORDS(Scope.LEARNED, WordingRules::new, WordingRules::opening),
    DANGER_QUESTION(Scope.WORDS, turn -> deciding(turn, new DangerRules(turn).question())),
    REOPENING(Scope.ALL, ConfirmationRules::new, ConfirmationRules::reopening),
    DRAFT_PLACE(Scope.GUESS, DraftPlaceRule::new, DraftPlaceRule::apply),
    TICKET_PLACE(Scope.GUESS, PlaceRule::new, PlaceRule::apply),
    ESTATE(Scope.ALL, EstateRule::new, EstateRule::apply),
    REPORT_PLACE(Scope.ALL, turn -> deciding(turn, new ReportPlaceRule(turn).apply())),
    PHONE(Scope.ALL, turn -> deciding(turn, new PhoneRule(turn).apply())),
    PROTEST(Scope.WORDS, ProtestRule::new, ProtestRule::apply),
    TODAY(Scope.ALL, TodayRule::new, TodayRule::apply),
    PARKING(Scope.ALL, ParkingRule::new, ParkingRule::apply),
    STORY(Scope.GUESSED_MATTER, StoryRule::new, StoryRule::apply),
    REGISTER_FIRST(Scope.ALL, RegisterFirst::new, RegisterFirst::apply),
    OUTAGE(Scope.ALL, turn -> turn.attempting(new OutageRule(turn).attempts())),
    OWN_PART(Scope.GUESS, turn -> turn.attempting(turn.as(OwnPartRule::new).attempts())),
    UNKNOWN_WORDS(
            Scope.ALL, turn -> turn.withDecision(turn.as(UnknownWords::new).apply())),
    UNSURE_WORDS(
            Scope.GUESSED_MATTER,
            turn -> turn.withDecision(turn.as(UnsureWords::new).apply())),
    COMMENT_KIND(
            Scope.GUESS, turn -> turn.withDecision(turn.as(CommentKindRule::new).apply())),
    PRIVATE_FOLLOW_UP(Scope.MATTER, PrivateFollowUpRule::new, PrivateFollowUpRule::apply),
    ACCUSATION_APART(Scope.GUESSED_MATTER, turn -> turn.as(AccusationRule::new).keptApart()),

    MOVE_AWAY(Scope.GUESS, turn -> turn.as(MoveAwayRule::new).apply()),
    REMARK(Scope.WORDS, RemarkRule::new, RemarkRule::apply),
    DECLINED_SURVEY(Scope.ALL, DeclinedSurvey::new, DeclinedSurvey::apply),
    ALARM_GUARD(Scope.ALL, AlarmGuard::apply);

    /** What a rule applies to. Only a rule for everything touches a decision that raises an alarm. */
    private enum Scope {
        ALL,
        /** Anything but a tap or an exact command. */
        WORDS,
        GUESS,
        /** Words about the sender's reports, and not about an emergency, a job or a feature's question. */
        MATTER,
        GUESSED_MATTER,
        /** A guess of the learned model. A language model's choice needs no repair. */
        LEARNED,
        LEARNED_MATTER;

        boolean covers(Turn turn) {
            return switch (this) {
                case ALL -> true;
                case WORDS -> turn.hasFreeWords() && !turn.decision().has(EmergencyCommand.RaiseAlarm.class);
                case GUESS -> !turn.isExact() && WORDS.covers(turn);
                case MATTER ->
                    turn.hasFreeWords()
                            && !turn.subjects().isTaken()
                            && !turn.decision().has(EmergencyCommand.class, GeneralCommand.AnswerFeature.class)
                            && !turn.said().isListed(Repair.OTHER_MATTER);
                case GUESSED_MATTER -> !turn.isExact() && MATTER.covers(turn);
                case LEARNED -> !turn.isChosen() && GUESS.covers(turn);
                case LEARNED_MATTER -> !turn.isChosen() && GUESSED_MATTER.covers(turn);
            };
        }
    }

    private final Scope scope;
    private final UnaryOperator<Turn> change;

    Rule(Scope scope, UnaryOperator<Turn> change) {
        this.scope = scope;
        this.change = change;
    }

    <T> Rule(Scope scope, Turn.View<T> rules, Function<T, Decision> rule) {
        this(scope, turn -> deciding(turn, rule.apply(turn.as(rules))));
    }

    /** A rule may find a danger or a telephone number in words that their subject was to get, so the subject is asked again. */
    private static Turn deciding(Turn turn, Decision changed) {
        Turn next = turn.withDecision(changed);
        return turn.attempts().isEmpty() || changed.equals(turn.decision())
                ? next
                : next.withAttempts(next.as(SubjectRule::new).attempts());
    }

    Turn applyTo(Turn turn) {
        // While a clerk has the conversation, they see to these themselves.
        boolean leftToClerk = this == MERGE || this == OTHER_PROBLEM || this == UNKNOWN_TICKET || this == UNSURE_WORDS;
        // The later rules are about the sender's own reports, except those for a danger.
        boolean settled = turn.decision().isAboutJob()
                && compareTo(COLLEAGUE_WORDS) > 0
                && this != DANGER_QUESTION
                && this != ALARM_GUARD;
        return scope.covers(turn) && !settled && !(leftToClerk && turn.withStaff()) ? change.apply(turn) : turn;
    }
}
