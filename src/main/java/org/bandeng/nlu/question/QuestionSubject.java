package org.bandeng.nlu.question;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.TextPattern;

/**
 * What a question is about, by its words. In meaning, 驾照在哪办 is as near to 护照在哪办 as 护照去哪办 is.
 *
 * @param characters those that are left without the words that any question has
 * @param marks which of the words that set a question apart it has
 * @param everyday the everyday facts, or the offices and their details, that it asks for
 */
public record QuestionSubject(Set<Integer> characters, List<Boolean> marks, List<?> everyday) {

    /** Of two wordings of one question, the shorter has at least this share of the other's characters. */
    private static final double SHARED = 0.6;

    private static final TextPattern FILLERS = TextPattern.compile(
            "请问|[你您]好|想?问一?下|一下|我们|你们|咱们?|小区|居民|城乡|今年|可以|需要|应该|怎[么样]|如何"
                    + "|(?:什么|啥)(?:地方|时候|时间)?|哪[里儿天]?|多少钱?|几[点号]|办理|(?<=充)值|(?<=[交缴])[费纳]|[在去到上咋办弄要能该我想的是了吗呢啊呀吧]|\\P{L}(?<!\\d)");

    private static final Pattern HOW = Pattern.compile("怎[么样]|咋|如何|哪");

    /** A question for one of these is not a question for how or where. */
    private static final List<Pattern> ASKED = patterns("多少", "时候|时间|几[点号]|哪天");

    /** Each of these makes a question another one: 老年卡丢了 is not about getting one, and 社保 is not 医保. */
    private static final List<Pattern> TELLING = patterns(
            "丢(?:了|失)|遗失|挂失|补办",
            "过期|到期|续签|年审",
            "注销|取消",
            "退(?!休)",
            "报销",
            "社保|社会保[险障]",
            "医保|医疗|农合",
            "押金|保证金",
            "忘了?[带拿]|没带",
            "补发|补领",
            "公积金",
            "离婚",
            "补贴|津贴|补助",
            "暖气|[供取]暖",
            "发票",
            "罚",
            "猫");

    private static List<Pattern> patterns(String... expressions) {
        return Stream.of(expressions).map(Pattern::compile).toList();
    }

    public static QuestionSubject of(String question) {
        List<EverydayQuestions.Detail> details = EverydayQuestions.detailsIn(question);
        return new QuestionSubject(
                charactersOf(question),
                Stream.concat(ASKED.stream(), TELLING.stream())
                        .map(words -> has(words, question))
                        .toList(),
                details.isEmpty()
                        ? EverydayQuestions.factsIn(question)
                        : List.of(List.of(details, EverydayQuestions.officesIn(question))));
    }

    /** Returns whether it says what it is about, unlike 要钱吗. */
    public boolean namesSomething() {
        return characters.size() > 1;
    }

    /** Returns how many of its characters a text lacks. */
    public long countMissingIn(String text) {
        return characters.stream().filter(sign -> text.indexOf(sign) < 0).count();
    }

    /** Returns whether an answer to one question surely answers the other. */
    boolean isSame(QuestionSubject other) {
        return characters.size() > 1 && characters.equals(other.characters) && marks.equals(other.marks);
    }

    /** Returns whether the two probably ask the same. */
    public boolean isLike(QuestionSubject other) {
        return (everyday.isEmpty() && other.everyday.isEmpty())
                ? marks.equals(other.marks) && (isMostOf(other) || other.isMostOf(this))
                : everyday.equals(other.everyday);
    }

    private boolean isMostOf(QuestionSubject other) {
        return !characters.isEmpty()
                && other.characters.containsAll(characters)
                && characters.size() >= SHARED * other.characters.size();
    }

    /** Returns whether a question asks how or where something is done. */
    public static boolean asksHow(String question) {
        return has(HOW, question);
    }

    /** Returns whether a question asks for an amount or a time. */
    public static boolean asksForFigure(String question) {
        return ASKED.stream().anyMatch(kind -> has(kind, question));
    }

    /** Returns whether a text is silent on something that sets the question apart, or the question names nothing: 可以网上办吗. */
    static boolean isLeftOut(String question, String text) {
        return charactersOf(question).size() < 2
                || TELLING.stream().anyMatch(words -> has(words, question) && !has(words, text));
    }

    /** Returns whether the question asks for another everyday fact, or for the other of 证 and 证明, than all wordings do. */
    static boolean differs(String question, List<String> wordings) {
        List<?> asked = everyday(question);
        return wordings.stream()
                .allMatch(wording -> (!asked.isEmpty()
                                && !everyday(wording).isEmpty()
                                && Collections.disjoint(asked, everyday(wording)))
                        || (question.contains("证")
                                && wording.contains("证")
                                && question.contains("证明") != wording.contains("证明")));
    }

    private static List<?> everyday(String question) {
        List<?> details = EverydayQuestions.detailsIn(question);
        return details.isEmpty() ? EverydayQuestions.factsIn(question) : details;
    }

    /** Returns the stretches between the words that any question has. */
    static Stream<String> phrasesOf(String question) {
        return Stream.of(FILLERS.replaceAll(question, " ").split(" +"));
    }

    private static Set<Integer> charactersOf(String question) {
        return FILLERS.replaceAll(question, "")
                .replace('缴', '交')
                .chars()
                .boxed()
                .collect(Collectors.toSet());
    }

    private static boolean has(Pattern pattern, String text) {
        return pattern.matcher(text).find();
    }
}
