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
        return afterYes().or(this::confirmed).or(() -> reader.match(text).filter(this::isPlain));
    }

    /** In 对，我去 the second half is an offered answer, word for word. */
    private Optional<OptionReader.Match> afterYes() {
        List<String> clauses = Clauses.itemized(text);
        boolean follows = clauses.size() == 2 && YesNo.isYes(clauses.get(0)) && !QuestionForms.isQuestion(text);
        return options().stream()
                .filter(option -> follows
                        && !reader.question().isPoll()
                        && !reader.question().isAboutMediation())
                .filter(option -> reader.isExactly(option.value(), clauses.get(1)))
                .findFirst()
                .map(option -> new OptionReader.Match(option.value(), ""));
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
        boolean alone = match.comment().isEmpty();
        // After other words, an answer may be a quotation or depend on them.
        if (!text.startsWith(answer)) {
            return false;
        }
        return question.isPoll()
                ? isPlainVote(answer, match)
                : reader.isExactly(match.value(), answer) && (alone || question.isAboutMediation());
    }

    private boolean isPlainVote(String answer, OptionReader.Match match) {
        List<String> chosen = withValue(match.value())
                .map(option -> List.of(option.caption()))
                .orElse(captions());
        boolean named = reader.isExactly(match.value(), answer) || repeats(answer, chosen);
        boolean forOrAgainst = reader.takesStance()
                || options().size() == 2
                || reader.question().type() == ChatQuestion.Type.MULTIPLE_CHOICE;
        // In 换成木椅，那是浪费钱 the option's name only says what the rest is about.
        return OptionReader.hasOnlyNumbers(answer)
                || (OptionReader.hasStance(answer)
                        ? named || forOrAgainst
                        : named && match.comment().isEmpty());
    }

    private static boolean repeats(String text, List<String> captions) {
        return IntStream.range(1, text.length())
                .mapToObj(end -> text.substring(end - 1, end + 1))
                .anyMatch(pair -> captions.stream().anyMatch(caption -> caption.contains(pair)));
    }

    /** Guesses the one option that the words favour. It is only good for asking back. */
    public Optional<ChatQuestion.Option> likely() {
        return chosen().or(() -> Clauses.itemized(text).stream()
                .flatMap(clause -> favouredIn(clause).stream())
                .findFirst()
                .filter(first -> !QuestionForms.isQuestion(text) && !opensAgainst(first)));
    }

    /** After 别建车棚, the 车 in 我天天推车 is no sign of favour. */
    private boolean opensAgainst(ChatQuestion.Option option) {
        String first = Clauses.itemized(text).get(0);
        return favouredIn(first).isEmpty() && pointedAt(first).equals(Optional.of(option));
    }

    /** Returns the option that the words seem to choose, and not only to praise. */
    public Optional<ChatQuestion.Option> chosen() {
        return namedIn(text).or(() -> reader.pickedIn(text).flatMap(this::withValue));
    }

    private Optional<ChatQuestion.Option> namedIn(String words) {
        return reader.match(words).map(OptionReader.Match::value).flatMap(this::withValue);
    }

    private Optional<ChatQuestion.Option> withValue(String value) {
        return options().stream().filter(option -> option.value().equals(value)).findFirst();
    }

    private Optional<ChatQuestion.Option> favouredIn(String clause) {
        // 木头的太贵 names an option only to object to it.
        boolean objects = AnswerPatterns.describesProblem(clause) || clause.contains("太");
        return namedIn(clause)
                .or(() -> pointedAt(clause)
                        .filter(option -> !objects && OptionReader.negates(clause) == OptionReader.isNegative(option)));
    }

    /** Returns whether the words say 同意, 反对 or the like. */
    public boolean takesSide() {
        return OptionReader.hasStance(text);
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
        return takesSide() || wordsOfQuestion() > 0 || namesOption();
    }

    /** Counts the words of the question that are repeated. */
    public long wordsOfQuestion() {
        return SharedCharacters.sharedWords(
                OptionReader.withoutGeneralWords(text), reader.question().context());
    }

    /** Returns whether the words repeat a word of a poll's option, or pick its number. */
    public boolean namesOption() {
        return reader.question().isPoll()
                && (repeats(text, captions()) || reader.pickedIn(text).isPresent());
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
