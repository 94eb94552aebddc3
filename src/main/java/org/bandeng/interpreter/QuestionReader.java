package org.bandeng.interpreter;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.settings.Fact;
import org.bandeng.interpreter.AskedQuestion.Topic;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.LearnedInterpreter;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.nlu.question.EverydayQuestions;

/**
 * Finds the questions in a message, whatever wish was read into it. A clause is one if it has the form of a question, and if the
 * model takes it for one when it stands alone after a report. A reproach or a plea has only the form.
 */
public record QuestionReader(Situation situation, Message message) {

    private static final Pattern CLAUSE_END = Pattern.compile("[，,。！!；;：\\s]+|(?<=[?？吗])(?![?？])");
    private static final double LIKELY = 0.5;

    /** What a question needs whose topic a reproach or a plea may have too. */
    private static final double CLEAR = 0.7;

    private static final Set<Topic> UNMISTAKABLE = Set.of(Topic.COST, Topic.BE_AT_HOME, Topic.PRIVACY);

    /** A letter may have more, but each costs a run of the model. */
    private static final int MAX_QUESTIONS = 4;

    private static final Map<String, Topic> BY_KIND =
            Stream.of(Topic.values()).filter(Topic::isScripted).collect(Collectors.toMap(Topic::code, topic -> topic));

    private static final TurnSituation AFTER_REPORT = new TurnSituation(
            null,
            false,
            false,
            null,
            null,
            List.of(new TurnSituation.Ticket("1", "other", null, null, "2m", null, null, false, 0, null)),
            null);

    /** Returns whether a clause of the text has the form of a question. */
    public static boolean hasFormOfQuestion(String text) {
        return CLAUSE_END.splitAsStream(text).anyMatch(QuestionReader::isMarked);
    }

    /** Returns whether a text threatens or reproaches, and asks nothing besides. */
    public static boolean isProtest(String text) {
        return (QuestionForms.THREAT.occurIn(text) || QuestionForms.RHETORICAL.occurIn(text))
                && CLAUSE_END
                        .splitAsStream(text)
                        .noneMatch(clause -> isMarked(clause) && !QuestionForms.RHETORICAL.occurIn(clause))
                && !text.contains("问");
    }

    private static boolean isMarked(String clause) {
        return QuestionForms.MARKS.occurIn(clause)
                && QuestionForms.MARKS.occurIn(QuestionForms.NOT_MARKS.removeFrom(clause));
    }

    /** Returns the message's questions in order. */
    public List<AskedQuestion> read() {
        String text = message.text();
        List<AskedQuestion> questions = CLAUSE_END
                .splitAsStream(text)
                .filter(clause -> clause.length() > 1
                        && (isMarked(clause) || officeTopic(clause).isPresent()))
                .limit(MAX_QUESTIONS)
                .flatMap(clause -> topicOf(clause).map(topic -> new AskedQuestion(clause, topic)).stream())
                .toList();
        if (questions.isEmpty() && QuestionForms.RUMOUR.occurIn(text)) {
            return List.of(new AskedQuestion(text, Topic.GENERAL));
        }
        // Who asks and what they ask often stand in two clauses: 我是租房的 可以报修不.
        return questions.size() <= 1 && hasFormOfQuestion(text) && QuestionForms.WHO_MAY_REPORT.occurIn(text)
                ? List.of(new AskedQuestion(
                        CLAUSE_END
                                .splitAsStream(text)
                                .filter(QuestionReader::isMarked)
                                .findFirst()
                                .orElseThrow(),
                        Topic.WHO_MAY_REPORT))
                : questions;
    }

    /** Returns the clauses of a text that are none of the questions. */
    public static List<String> besides(List<AskedQuestion> questions, String text) {
        return CLAUSE_END
                .splitAsStream(text)
                .filter(clause -> !clause.isEmpty()
                        && questions.stream()
                                .noneMatch(question -> question.words().contains(clause)))
                .toList();
    }

    /** Returns whether words ask something in any form: 我想办居住证. */
    public boolean asksSomething(String words) {
        return !QuestionForms.RHETORICAL.occurIn(words)
                && (words.contains("问") || total(learnedTopics(words)) >= LIKELY);
    }

    private Optional<Topic> topicOf(String clause) {
        Optional<Topic> ofOffice = officeTopic(clause);
        if (ofOffice.isPresent()
                || QuestionForms.RHETORICAL.occurIn(clause)
                || QuestionForms.ANSWERED_ANYWAY.occurIn(clause)) {
            return ofOffice;
        }
        if (!EverydayQuestions.factsIn(clause).isEmpty() || QuestionForms.PRICE_OF_JOB.occurIn(clause)) {
            return Optional.of(asksForFact(clause) ? Topic.GENERAL : Topic.COST);
        }
        Map<Topic, Double> topics = learnedTopics(clause);
        return topics.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .filter(topic -> UNMISTAKABLE.contains(topic)
                        ? total(topics) >= LIKELY
                        : total(topics) >= CLEAR && !isSomethingElse(clause, topic))
                // A status is no answer unless it is clearly what was asked for.
                .map(topic -> topic.isAboutProgress() && shareOfProgress(topics) < CLEAR ? Topic.OTHER : topic)
                .or(() -> Optional.of(Topic.COST).filter(cost -> isReportWithPrice(clause)));
    }

    /** 马桶堵了通一下多少钱 reports and asks without a pause. */
    public boolean isReportWithPrice(String clause) {
        return QuestionForms.PRICE.occurIn(clause) && namesProblem(clause);
    }

    private static double shareOfProgress(Map<Topic, Double> topics) {
        return (topics.getOrDefault(Topic.WHEN, 0.0) + topics.getOrDefault(Topic.REGISTERED, 0.0)) / total(topics);
    }

    private boolean isSomethingElse(String clause, Topic topic) {
        return (topic != Topic.GENERAL && QuestionForms.PLEA.occurIn(clause) && !QuestionForms.TIME.occurIn(clause))
                || (situation.dialogQuestion().isPresent() && QuestionForms.ABOUT_THE_BOTS_QUESTION.occurIn(clause))
                || isReproach();
    }

    private boolean isReproach() {
        return readAlone(message.text()).stream()
                        .filter(reading -> reading.labels().stream()
                                .allMatch(label -> label.verb() == Verb.COMPLAIN || label.verb() == Verb.NOT_FIXED))
                        .mapToDouble(LearnedInterpreter.Reading::probability)
                        .sum()
                >= LIKELY;
    }

    private Optional<Topic> officeTopic(String clause) {
        if (QuestionForms.BOT.occurIn(clause) && (isMarked(clause) || clause.contains("还是"))) {
            return Optional.of(Topic.BOT);
        }
        // Without an office's name, 电话多少 may ask for the repairer's, and 明天上班 may be the resident's own plan.
        boolean named = EverydayQuestions.addressesOffice(clause);
        return EverydayQuestions.detailsIn(clause).stream()
                .filter(detail -> named
                        || (isMarked(clause)
                                && (detail == EverydayQuestions.Detail.HOURS
                                        || EverydayQuestions.addressesOffice(message.text()))))
                .findFirst()
                .map(detail -> switch (detail) {
                    case PHONE -> Topic.TELEPHONE;
                    case ADDRESS -> Topic.ADDRESS;
                    case HOURS -> Topic.HOURS;
                });
    }

    /** Returns whether the words ask for an everyday fact that is the same whatever ticket the resident has. */
    public static boolean asksForFact(String words) {
        return EverydayQuestions.factsIn(words).stream().anyMatch(fact -> fact != Fact.REPAIR_COST);
    }

    private List<LearnedInterpreter.Reading> readAlone(String words) {
        return message.readAlone(words, AFTER_REPORT, situation);
    }

    /** Returns whether the words would be a report as a first message. */
    public boolean namesProblem(String words) {
        return message.readAlone(words, TurnSituation.NONE, situation).stream()
                        .filter(reading -> reading.labels().stream().anyMatch(Label::isReport))
                        .mapToDouble(LearnedInterpreter.Reading::probability)
                        .sum()
                >= CommandPolicy.TO_CHANGE;
    }

    private Map<Topic, Double> learnedTopics(String words) {
        return readAlone(words).stream()
                .flatMap(reading -> reading.labels().stream()
                        .flatMap(label -> topicOf(label).stream())
                        .limit(1)
                        .map(topic -> Map.entry(topic, reading.probability())))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Double::sum));
    }

    private static double total(Map<Topic, Double> topics) {
        return topics.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    private static Optional<Topic> topicOf(Label label) {
        return switch (label.verb()) {
            case ASK -> Optional.of(Topic.GENERAL);
            case ASK_ABOUT -> Optional.of(BY_KIND.getOrDefault(label.kind(), Topic.OTHER));
            case SHOW_STATUS -> Optional.of(Topic.REGISTERED);
            default -> Optional.empty();
        };
    }
}
