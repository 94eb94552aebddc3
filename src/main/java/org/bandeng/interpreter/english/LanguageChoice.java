package org.bandeng.interpreter.english;

import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.bandeng.chinese.EnglishText;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.EnglishClassifier;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.danger.EnglishSigns;
import org.bandeng.notification.ChatQuestion;

/** Decides in which language a message is answered. "ok", a number, a brand or pinyin changes nobody's language. */
public record LanguageChoice(Situation situation, Message message, Supplier<EnglishClassifier> categories) {

    private static final int SHORTEST_SENTENCE = 3;

    /** The words that a display or a sign usually has at most. */
    private static final int LONGEST_LABEL = 5;

    private static final Pattern TWO_WORDS = Pattern.compile("[A-Za-z]{2} [A-Za-z]{2}");
    private static final Set<ChatQuestion.Type> FREE_TEXT =
            Set.of(ChatQuestion.Type.TEXT, ChatQuestion.Type.STATEMENTS, ChatQuestion.Type.DICTATION);

    /** Returns whether the turn is in English. An office without the script {@code english} stays Chinese. */
    public boolean isEnglish(boolean wroteEnglish) {
        if (situation.scripts().forEvent("english").isEmpty() || situation.isAskedBy("work")) {
            return false;
        }
        if (!message.tap().isEmpty() || !hasLatinWords()) {
            return wroteEnglish && (!message.tap().isEmpty() || isOnlyAddress());
        }
        if (EnglishSigns.in(message.written()).isPresent()) {
            return wroteEnglish || !isChineseAlarm();
        }
        return !needsChinese() && (wroteEnglish || turnsEnglish());
    }

    /** Returns whether the sender has written a Chinese sentence. A tap, a word of the menu or an address is none. */
    public boolean isChinese() {
        return message.tap().isEmpty()
                && !hasLatinWords()
                && situation.scripts().startedBy(message.text()).isEmpty()
                && chineseCharacters(PlainText.withoutAddress(message.text())) >= SHORTEST_SENTENCE;
    }

    private boolean hasLatinWords() {
        return chineseCharacters(message.written()) == 0
                || (message.isForeign() && TWO_WORDS.matcher(message.text()).find());
    }

    /** Foreigners copy their address in Chinese. */
    private boolean isOnlyAddress() {
        return message.place().isOne()
                && message.alarm().isEmpty()
                && !AnswerPatterns.saysMoreThan(
                        message.text().replaceAll("[A-Za-z']{2,}", ""),
                        message.place().one().name());
    }

    /** Only the Chinese detector reads a danger in characters or pinyin. */
    private boolean needsChinese() {
        return !message.alarm().isEmpty()
                && (chineseCharacters(message.written()) > 0
                        || !(has("common") || namesProblem() || situation.isInDanger()));
    }

    private boolean turnsEnglish() {
        if (situation.sender().staff() || situation.isInDanger() || awaitsFreeText() || beginsInChinese()) {
            return false;
        }
        int words = lists().without(message.written(), "courtesy").words().size();
        boolean request = has("status") || has("person") || (has("staff") && isOnly("staff", "opening"));
        if (isInChineseTalk()) {
            return request ? words > 1 : has("common") && words > LONGEST_LABEL;
        }
        return request
                || EnglishText.of(message.written()).words().contains("help")
                || (words > 0 && message.isForeign() && hasEnglishWords());
    }

    private boolean hasEnglishWords() {
        return (has("common") && EnglishText.of(message.written()).words().size() >= SHORTEST_SENTENCE)
                || has("fault")
                || (has("address") && !lists().address(message.written()).isEmpty())
                || isOnly("opening", "courtesy")
                || namesProblem()
                || EnglishSigns.suspectedIn(message.written()).isPresent();
    }

    private boolean namesProblem() {
        Analysis.Guess best = categories.get().guesses(message.written()).get(0);
        return best.isSure() && situation.isScript(best.category(), Script::opensTicket);
    }

    private boolean has(String list) {
        return lists().has(list, PlainText.withoutCodes(message.written()));
    }

    private boolean isOnly(String... lists) {
        return lists().without(message.written(), lists).isEmpty();
    }

    private EnglishWords lists() {
        return new EnglishWords(situation.texts(), message.reader().directory());
    }

    /** 电梯显示 out of service only quotes English. */
    private boolean beginsInChinese() {
        return !message.place().named() && message.text().codePoints().limit(1).anyMatch(Character::isIdeographic);
    }

    /** An alarm that has begun in Chinese goes on so, and a lift's display may say FIRE. Whoever asks with 吗 can read the question back. */
    private boolean isChineseAlarm() {
        return situation
                        .openAlarm()
                        .filter(alarm -> !PlainText.isForeign(alarm.words()))
                        .isPresent()
                || message.text().endsWith("吗")
                || (EnglishText.of(message.written()).words().size() == 1
                        && isInChineseTalk()
                        && !message.alarm().isEmpty());
    }

    /** A few Latin words in a Chinese report are what a display or a label says. A word of the menu shows no language. */
    private boolean isInChineseTalk() {
        return (situation.dialogQuestion().isPresent()
                        && situation.scripts().startedBy(situation.opening()).isEmpty())
                || situation.reported().stream().anyMatch(ticket -> ticket.isInTalk());
    }

    /** Words for a mediator or a poll must not become a ticket. */
    private boolean awaitsFreeText() {
        return situation
                .featureQuestions()
                .anyMatch(feature -> feature.recency() != OpenQuestion.Recency.EARLIER
                        && FREE_TEXT.contains(feature.question().type()));
    }

    private static long chineseCharacters(String text) {
        return text.codePoints().filter(Character::isIdeographic).count();
    }
}
