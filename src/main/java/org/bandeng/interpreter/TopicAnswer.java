package org.bandeng.interpreter;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.SharedCharacters;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.YesNo;
import org.bandeng.notification.ChatQuestion;

/** Words after a question of a topic or a mediation. Their answers go on record, so a plain one is told from a guess. */
public record TopicAnswer(OptionReader reader, String text) {

    /** The wording of the option that a question suggests, so that any yes chooses it. */
    public static final String YES = "对";

    /** Reads words that directly follow the question. */
    public TopicAnswer(ChatQuestion question, String text) {
        this(new OptionReader(question, OpenQuestion.Recency.ADJACENT), text);
    }

    /** Returns the answer that the whole text gives in so many words; empty if it would be a guess. */
    public Optional<OptionReader.Match> plain() {
        return confirmed().or(() -> reader.match(text).filter(this::isPlain));
    }

    /** 对，木头的 confirms the suggestion, and 对，不过太贵 does not. */
    private Optional<OptionReader.Match> confirmed() {
        List<String> clauses = Clauses.itemized(text);
        return options().stream()
                .filter(option -> option.wordings().indexOf(YES) > 0 && !QuestionForms.isQuestion(text))
                .filter(option -> clauses.stream().anyMatch(YesNo::isYes))
                .filter(option -> clauses.stream()
                        .allMatch(clause ->
                                (YesNo.isYes(clause) && !(reader.takesStance() && OptionReader.hasStance(clause)))
                                        || favouredIn(clause).equals(Optional.of(option))))
                .findFirst()
                .map(option -> new OptionReader.Match(option.value(), ""));
    }

    private boolean isPlain(OptionReader.Match match) {
        ChatQuestion question = reader.question();
        if (match.value().isEmpty() || match.value().equals("0") || question.type() == ChatQuestion.Type.RATING) {
            return !match.value().isEmpty();
        }
        String answer = text.replace(match.comment(), "");
        if (!question.isPoll()) {
            // After other words, it may be a quotation or depend on them.
            return reader.isExactly(match.value(), answer) && text.startsWith(answer);
        }
        if (OptionReader.hasStance(answer) || OptionReader.hasOnlyNumbers(answer)) {
            return true;
        }
        // In 铁椅，冬天没法坐 the first words only say what the rest is about.
        return (reader.isExactly(match.value(), answer) && !QuestionForms.isQuestion(match.comment()))
                || (match.comment().isEmpty() && repeatsCaption());
    }

    private boolean repeatsCaption() {
        return IntStream.range(1, text.length())
                .mapToObj(end -> text.substring(end - 1, end + 1))
                .anyMatch(pair -> captions().stream().anyMatch(caption -> caption.contains(pair)));
    }

    /** Guesses the one option that the words favour. It is only good for asking back. */
    public Optional<ChatQuestion.Option> likely() {
        return Clauses.itemized(text).stream()
                .flatMap(clause -> favouredIn(clause).stream())
                .findFirst()
                .filter(first ->
                        !QuestionForms.isQuestion(text) || reader.match(text).isPresent());
    }

    private Optional<ChatQuestion.Option> favouredIn(String clause) {
        String named = reader.match(clause).map(OptionReader.Match::value).orElse("");
        return options().stream()
                .filter(option -> option.value().equals(named))
                .findFirst()
                .or(() -> pointedAt(clause)
                        .filter(option -> OptionReader.negates(clause) == OptionReader.isNegative(option)

                                // 木头的太贵 names an option only to object to it.
                                && !AnswerPatterns.describesProblem(clause)
                                && !clause.contains("太")));
    }

    /** 同意 names nothing, so it stands for the words of the question. */
    private Optional<ChatQuestion.Option> pointedAt(String clause) {
        List<String> meanings = options().stream()
                .map(option -> OptionReader.hasStance(option.caption()) && !OptionReader.isNegative(option)
                        ? option.caption() + reader.question().context()
                        : option.caption())
                .map(OptionReader::core)
                .toList();
        return SharedCharacters.uniqueMatch(clause, meanings).stream()
                .mapToObj(options()::get)
                .findFirst();
    }

    /** Returns whether the words name the matter, or share as little as a telling character with an option of its poll. */
    public boolean isOnTopic() {
        return namesMatter()
                || (reader.question().isPoll()
                        && Clauses.itemized(text).stream()
                                .anyMatch(clause -> pointedAt(clause).isPresent()));
    }

    /** Returns whether the words take a side, or repeat a word of the question or of a poll's option. */
    public boolean namesMatter() {
        ChatQuestion question = reader.question();
        return OptionReader.hasStance(text)
                || SharedCharacters.sharedWords(OptionReader.withoutGeneralWords(text), question.context()) > 0
                || (question.isPoll() && repeatsCaption());
    }

    /** Returns the words without the characters of a name, however it was shortened. */
    public TopicAnswer without(String name) {
        return new TopicAnswer(
                reader,
                text.codePoints()
                        .mapToObj(sign -> name.indexOf(sign) < 0 ? Character.toString(sign) : "")
                        .collect(Collectors.joining()));
    }

    /** Returns the words of the question, with the options of a poll. */
    public String matter() {
        return reader.question().context() + (reader.question().isPoll() ? "，" + String.join("，", captions()) : "");
    }

    private List<String> captions() {
        return options().stream().map(ChatQuestion.Option::caption).toList();
    }

    private List<ChatQuestion.Option> options() {
        return reader.question().options();
    }
}
