package org.bandeng.interpreter.clause;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.Clauses;
import org.bandeng.community.settings.Fact;
import org.bandeng.interpreter.AskedQuestion;
import org.bandeng.interpreter.AskedQuestion.Topic;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.Labeller;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.nlu.question.EverydayQuestions;
import org.bandeng.nlu.question.QuestionSubject;

/**
 * Finds the questions in a message, whatever wish was read into it. A clause is one if it has the form of a question, and if the
 * model takes it for one when it stands alone after a report. A reproach or a plea has only the form.
 */
public record QuestionReader(Situation situation, Clause said) {

    private static final double LIKELY = 0.5;

    /** What a question needs whose topic a reproach or a plea may have too. */
    private static final double CLEAR = 0.7;

    private static final Set<Topic> UNMISTAKABLE = Set.of(Topic.COST, Topic.BE_AT_HOME, Topic.PRIVACY);

    /** A letter may have more, but each costs a run of the model. */
    private static final int MAX_QUESTIONS = 4;
    /** 有电梯没有 has room for a thing. A longer form may enclose a whole report, as 有人偷电瓶看见没 does. */
    private static final int LONGEST_FORM = 5;

    private static final Pattern HOW_MUCH = Pattern.compile("几[十百千]?[块毛个多元]钱?|多钱");

    private static final Map<String, Topic> BY_KIND =
            Stream.of(Topic.values()).filter(Topic::isScripted).collect(Collectors.toMap(Topic::code, topic -> topic));

    /** Returns the message's questions in order. */
    public List<AskedQuestion> read() {
        List<AskedQuestion> questions = clauses(said)
                .filter(clause -> clause.text().length() > 1
                        && (clause.isQuestion() || officeTopic(clause).isPresent()))
                .limit(MAX_QUESTIONS)
                .flatMap(clause -> topicOf(clause).map(topic -> new AskedQuestion(clause.text(), topic)).stream())
                .toList();
        if (questions.isEmpty() && said.has(QuestionForms.RUMOUR)) {
            return List.of(new AskedQuestion(said.text(), Topic.GENERAL));
        }
        // Who asks and what they ask often stand in two clauses: 我是租房的 可以报修不.
        return questions.size() <= 1 && said.has(QuestionForms.WHO_MAY_REPORT) && said.isQuestion()
                ? clauses(said)
                        .filter(Clause::isQuestion)
                        .limit(1)
                        .map(clause -> new AskedQuestion(clause.text(), Topic.WHO_MAY_REPORT))
                        .toList()
                : questions;
    }

    /**
     * Returns the questions of a story that want an answer. A long text has them only at its end, and only plain ones. Staff read the
     * others in the ticket's text.
     */
    public List<AskedQuestion> inStory() {
        List<AskedQuestion> all = read();
        if (said.isChat()) {
            return all;
        }
        int end = besides(all, said).stream()
                .filter(clause -> !clause.has(Cue.THANKS))
                .mapToInt(clause -> said.text().lastIndexOf(clause.text()))
                .max()
                .orElse(-1);
        return all.stream()
                .filter(question -> said.text().lastIndexOf(question.words()) > end && isPlain(question))
                .toList();
    }

    private boolean isPlain(AskedQuestion question) {
        Clause words = said.read(question.words());
        boolean vague = question.topic() == Topic.OTHER || (question.topic() == Topic.GENERAL && !isKnown(words));
        return question.topic().isAboutOffice() || (!vague && total(learnedTopics(words)) >= Thresholds.IN_STORY);
    }

    /** The 没有 in 有电梯没有 states no fault, but 电梯怎么不动了 still has one without its question word. */
    public static Clause withoutForms(Clause words) {
        return words.read(
                words.parts().stream().map(QuestionReader::withoutForm).collect(Collectors.joining("，")));
    }

    private static String withoutForm(Clause part) {
        String rest = QuestionForms.MARKS.removeFrom(part.text());
        return part.text().length() - rest.length() < LONGEST_FORM ? rest : part.text();
    }

    /** Returns the clauses that are none of the questions. */
    public static List<Clause> besides(List<AskedQuestion> questions, Clause words) {
        return clauses(words)
                .filter(clause -> questions.stream()
                        .noneMatch(question -> question.words().contains(clause.text())))
                .toList();
    }

    /** A list does not end a question. */
    private static Stream<Clause> clauses(Clause words) {
        return Clauses.of(words.text()).stream().map(words::read);
    }

    /** Returns whether words ask something in any form: 我想办居住证. */
    public static boolean asksSomething(Clause words) {
        return !words.has(QuestionForms.RHETORICAL) && (words.has(Cue.ASKING) || total(learnedTopics(words)) >= LIKELY);
    }

    /** 马桶堵了通一下多少钱 reports and asks without a pause. */
    public static boolean isReportWithPrice(Clause clause) {
        return clause.has(QuestionForms.PRICE) && clause.isReport() && !onlyAsksForSum(clause);
    }

    /** The model knows 几块 mostly from reports, so it reads the question again with 多少钱. 了, 不 and 没 may tell of a fault. */
    private static boolean onlyAsksForSum(Clause clause) {
        return clause.has(QuestionForms.SUM)
                && !clause.statesFault()
                && Stream.of("了", "不", "没").noneMatch(clause::contains)
                && !clause.read(HOW_MUCH.matcher(clause.text()).replaceAll("多少钱"))
                        .isReport();
    }

    /** Returns whether the words ask for an everyday fact that is the same whatever ticket the resident has. */
    public static boolean asksForFact(Clause words) {
        return EverydayQuestions.factsIn(words.text()).stream().anyMatch(fact -> fact != Fact.REPAIR_COST);
    }

    /** Returns whether the FAQ or the everyday facts have an answer. */
    public static boolean isKnown(Clause words) {
        return !EverydayQuestions.factsIn(words.text()).isEmpty() || words.hasFaqEntry();
    }

    public static boolean asksAboutOffice(Clause words) {
        return !EverydayQuestions.detailsIn(words.text()).isEmpty();
    }

    /** 要钱吗 names nothing of its own. */
    public static boolean namesSomething(Clause words) {
        return QuestionSubject.of(words.text()).namesSomething();
    }

    private Optional<Topic> topicOf(Clause clause) {
        Optional<Topic> ofOffice = officeTopic(clause);
        if (ofOffice.isPresent() || clause.has(QuestionForms.RHETORICAL) || clause.has(QuestionForms.ANSWERED_ANYWAY)) {
            return ofOffice;
        }
        if (!EverydayQuestions.factsIn(clause.text()).isEmpty() || clause.has(QuestionForms.PRICE_OF_JOB)) {
            return Optional.of(asksForFact(clause) ? Topic.GENERAL : Topic.COST);
        }
        Map<Topic, Double> topics = learnedTopics(clause);
        double total = total(topics);
        double progress = topics.getOrDefault(Topic.WHEN, 0.0) + topics.getOrDefault(Topic.REGISTERED, 0.0);
        return topics.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .filter(topic -> UNMISTAKABLE.contains(topic)
                        ? total >= LIKELY
                        : total >= CLEAR && !isSomethingElse(clause, topic))
                // A status is no answer unless it is clearly what was asked for.
                .map(topic -> topic.isAboutProgress() && progress / total < CLEAR ? Topic.OTHER : topic)
                .or(() -> Optional.of(Topic.COST).filter(cost -> clause.has(QuestionForms.PRICE) && clause.isReport()));
    }

    private boolean isSomethingElse(Clause clause, Topic topic) {
        return (topic != Topic.GENERAL && clause.has(QuestionForms.PLEA) && !clause.has(QuestionForms.TIME))
                || (situation.dialogQuestion().isPresent() && clause.has(QuestionForms.ABOUT_THE_BOTS_QUESTION))
                || isReproach();
    }

    private boolean isReproach() {
        return said.readAlone(TurnSituation.AFTER_REPORT).stream()
                        .filter(reading -> reading.labels().stream()
                                .allMatch(label -> label.verb() == Verb.COMPLAIN || label.verb() == Verb.NOT_FIXED))
                        .mapToDouble(Labeller.Reading::probability)
                        .sum()
                >= LIKELY;
    }

    private Optional<Topic> officeTopic(Clause clause) {
        if (clause.has(QuestionForms.BOT) && (clause.isQuestion() || clause.contains("还是"))) {
            return Optional.of(Topic.BOT);
        }
        // Without an office's name, 电话多少 may ask for the repairer's, and 明天上班 may be the resident's own plan.
        return EverydayQuestions.detailsIn(clause.text()).stream()
                .filter(detail -> EverydayQuestions.addressesOffice(clause.text())
                        || (clause.isQuestion()
                                && (detail == EverydayQuestions.Detail.HOURS
                                        || EverydayQuestions.addressesOffice(said.text()))))
                .findFirst()
                .map(detail -> switch (detail) {
                    case PHONE -> Topic.TELEPHONE;
                    case ADDRESS -> Topic.ADDRESS;
                    case HOURS -> Topic.HOURS;
                });
    }

    private static Map<Topic, Double> learnedTopics(Clause words) {
        return words.readAlone(TurnSituation.AFTER_REPORT).stream()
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
