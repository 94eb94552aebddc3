package org.bandeng.interpreter.english;

import java.util.Set;
import java.util.regex.Pattern;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.nlu.PlainText;
import org.bandeng.notification.ChatQuestion;

/** Decides in which language a message is answered. "ok", a number, a brand or pinyin changes nobody's language. */
public record LanguageChoice(Situation situation, Message message) {

    private static final int SHORTEST_SENTENCE = 3;

    /** The words that a display or a sign usually has at most. */
    private static final int LONGEST_LABEL = 5;

    private static final Pattern TWO_WORDS = Pattern.compile("[A-Za-z]{2} [A-Za-z]{2}");
    private static final Set<ChatQuestion.Type> FREE_TEXT =
            Set.of(ChatQuestion.Type.TEXT, ChatQuestion.Type.STATEMENTS, ChatQuestion.Type.DICTATION);

    /** Returns whether the script {@code english} answers. An office without that script stays Chinese. */
    public boolean isEnglish(boolean wroteEnglish) {
        if (!(wroteEnglish || hasLatinWords())
                || situation.scripts().forEvent("english").isEmpty()
                || situation.isAskedBy("work")) {
            return false;
        }
        if (!message.tap().isEmpty()) {
            return wroteEnglish
                    && (message.tap().matches("rate:[0-9]+:[1-5]")
                            || (!situation.hasDraft()
                                    && EnglishRules.menuStep(situation, message).isPresent()));
        }
        EnglishMessage said = EnglishMessage.of(message, situation);
        if (said.hazard().isPresent() && hasLatinWords()) {
            return wroteEnglish || !isChineseAlarm(said);
        }
        return !needsChinese(said) && (wroteEnglish ? staysEnglish(said) : turnsEnglish(said));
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

    /** Only the Chinese interpreter reads a danger in characters or pinyin, and the answer to its own confirmation. */
    private boolean needsChinese(EnglishMessage said) {
        boolean plainEnglish = chineseCharacters(message.written()) == 0
                && (said.has("common") || said.category().isPresent() || situation.isInDanger());
        return (situation.question(OpenQuestion.Source.CONFIRMATION).isPresent()
                        && said.category().isEmpty())
                || (!plainEnglish && !message.alarm().isEmpty());
    }

    private boolean staysEnglish(EnglishMessage said) {
        if (!hasLatinWords()) {
            return said.place().isOne()
                    && !AnswerPatterns.describesProblem(message.text())
                    && !situation.isTakingReport()
                    && situation.ownOpenTickets().stream()
                            .anyMatch(ticket -> ticket.isInTalk()
                                    && ticket.placeId() == null
                                    && PlainText.isForeign(ticket.words()));
        }
        // A number may answer a question of the Chinese features.
        return message.isForeign() || situation.questions().stream().noneMatch(LanguageChoice::isJustAsked);
    }

    private boolean turnsEnglish(EnglishMessage said) {
        int words = said.without("courtesy").words().size();
        if (situation.sender().staff()
                || situation.isInDanger()
                || words == 0
                || awaitsFreeText()
                || beginsInChinese()) {
            return false;
        }
        boolean request = said.has("status") || said.asksForPerson();
        if (isInChineseTalk()) {
            return request ? words > 1 : said.has("common") && words > LONGEST_LABEL;
        }
        return request || (message.isForeign() && hasEnglishWords(said));
    }

    private static boolean hasEnglishWords(EnglishMessage said) {
        return (said.has("common") && said.text().words().size() >= SHORTEST_SENTENCE)
                || said.category().isPresent()
                || said.has("fault")
                || (said.has("address") && said.place().isOne())
                || said.isOnly("opening", "courtesy");
    }

    /** 电梯显示 out of service only quotes English. */
    private boolean beginsInChinese() {
        return !message.place().named() && message.text().codePoints().limit(1).anyMatch(Character::isIdeographic);
    }

    /** An alarm that has begun in Chinese goes on so, and a lift's display may say FIRE. Whoever asks with 吗 can read the question back. */
    private boolean isChineseAlarm(EnglishMessage said) {
        return situation
                        .openAlarm()
                        .filter(alarm -> !PlainText.isForeign(alarm.words()))
                        .isPresent()
                || message.text().endsWith("吗")
                || (said.text().words().size() == 1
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
        return situation.questions().stream()
                .anyMatch(asked -> asked instanceof OpenQuestion.OfFeature feature
                        && feature.recency() != OpenQuestion.Recency.EARLIER
                        && FREE_TEXT.contains(feature.question().type()));
    }

    private static boolean isJustAsked(OpenQuestion question) {
        return !(question instanceof OpenQuestion.OfFeature asked) || asked.recency() == OpenQuestion.Recency.ADJACENT;
    }

    private static long chineseCharacters(String text) {
        return text.codePoints().filter(Character::isIdeographic).count();
    }
}
