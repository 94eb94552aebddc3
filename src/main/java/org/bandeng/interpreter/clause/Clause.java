package org.bandeng.interpreter.clause;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.Denials;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.CorrectionParser;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Subjects;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.Labeller;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.DeadlineProtest;
import org.bandeng.nlu.TodayList;
import org.bandeng.nlu.danger.ClauseTimes;
import org.bandeng.nlu.danger.DangerSigns;

/**
 * A clause, or a run of clauses, with what the readers find in it. A turn has one record for each wording, and reads its place and
 * its meaning when a rule first asks.
 *
 * @param letters the text without addresses and punctuation
 * @param statesFault whether it says that something leaks, is blocked, is broken or the like
 */
public record Clause(
        Situation situation, Message message, String text, String letters, Cues cues, boolean statesFault) {

    /** In the labelled conversations, nearly all second reports without a cue or a place have at most so many letters. */
    static final int SHORT = 18;

    private static final int CHAT = 28;

    /** A clause is short, so its category counts only if it is ahead of all others together. */
    private static final double CLEAR_CATEGORY = 0.5;

    /** From this probability on, a category counts if the words name one of its subjects. */
    private static final double POSSIBLE_CATEGORY = 0.1;

    private static final double LEAST_PROBABILITY = 0.01;

    /** Words that name a thing and its fault. */
    public record Problem(Clause clause, Script script) {

        public boolean isConcrete() {
            return script.isConcrete();
        }

        public boolean isOf(KnownTicket ticket) {
            return script.name().equals(ticket.script());
        }

        /** Returns whether it is of another category than the ticket, or about another subject. */
        public boolean differsFrom(KnownTicket ticket) {
            Subjects subjects = script.head().subjects();
            return !isOf(ticket) || Subjects.differ(subjects.namedIn(clause.text), subjects.namedIn(ticket.words()));
        }
    }

    /** Reads the whole message. */
    public static Clause of(Situation situation, Message message) {
        return of(situation, message, message.text());
    }

    private static Clause of(Situation situation, Message message, String text) {
        return message.analyses()
                .once(
                        message,
                        text,
                        () -> new Clause(
                                situation,
                                message,
                                text,
                                message.analyses().withoutAddress(text),
                                Cues.in(text, situation.texts()),
                                message.statesFault(text)));
    }

    /** Reads other words of the same turn, such as a part of the message or a ticket's report. */
    public Clause read(String other) {
        return of(situation, message, other);
    }

    public Clause read(Input.Words other) {
        return read(other.text());
    }

    public List<Clause> parts() {
        return once(
                "parts", () -> Clauses.itemized(text).stream().map(this::read).toList());
    }

    public Clause first() {
        return parts().get(0);
    }

    /** Returns where it first stands in the message; -1 if it is not from there. */
    public int start() {
        return message.text().indexOf(text);
    }

    public boolean contains(String other) {
        return text.contains(other);
    }

    public Clause and(Clause next) {
        return read(text + "，" + next.text);
    }

    public boolean isAllOf(Input.Words other) {
        return text.equals(other.text());
    }

    public Clause without(String other) {
        return read(text.replace(other, ""));
    }

    /** Returns the text with its place and time, as a command carries it. */
    public Input.Words words() {
        return message.words(text);
    }

    public PlaceMatch place() {
        return words().place();
    }

    /** Returns what it says about the place of a ticket. The ticket's number looks like a room. */
    public Optional<PlaceChange> placeChange(KnownTicket ticket) {
        String number = "(?<![0-9元楼层] ?)" + Pattern.quote(ticket.number()) + "(?![0-9室])";
        Supplier<String> words = () -> message.forPlaces(text).replaceAll(number, " ");
        return once(ticket, () -> PlaceChangeReader.of(message.reader(), ticket).read(words.get()));
    }

    /** Returns what it says about the place of the unfinished report. */
    public Optional<PlaceChange> placeChange(KnownPlace known, OpenQuestion.OfDialog asked) {
        return new PlaceChangeReader(known, asked.opening(), asked.script())
                .read(message.analyses().gloss(text));
    }

    /** Returns whether it names a place in so many words, which 我家 does not. */
    public boolean hasAddress() {
        return message.understanding().place(text, message.reader().directory()).named();
    }

    public PlaceHint hint() {
        return once("hint", () -> PlaceHint.in(message.analyses().gloss(text)));
    }

    public boolean accusesNeighbour(String script) {
        return NeighbourComplaint.in(script, text).isPresent();
    }

    public boolean has(Cue cue) {
        return cues.has(cue);
    }

    public boolean has(QuestionForms form) {
        return once(form, () -> form.occurIn(text));
    }

    /** Returns whether it is just one of the phrases of the notice {@code LIST-words}. */
    public boolean isListed(String list) {
        return situation.texts().isListed(list, text);
    }

    public boolean beginsWith(Cue cue) {
        return cues.beginsAt(cue, 0);
    }

    /** Returns whether it has a word such as 另外. Inside a long sentence, 还有 only goes on with the same matter. */
    public boolean announcesMatter() {
        return isChat()
                ? has(Cue.CONNECTIVE)
                : Clauses.sentences(text).stream().anyMatch(Clauses::beginsWithConnective)
                        || parts().stream().anyMatch(it -> it.beginsWith(Cue.CONNECTIVE) && !it.beginsWith(Cue.ALSO));
    }

    /** Returns whether a word such as 另外, or the next item of a list, begins at a position. */
    public boolean announcesMatterAt(int at) {
        return cues.beginsAt(Cue.CONNECTIVE, at)
                || (cues.beginsAt(Cue.NEXT_ITEM, at) && Clauses.isPunctuation(text.charAt(at - 1)));
    }

    public int length() {
        return letters.length();
    }

    public boolean isOneCharacter() {
        return text.length() == 1;
    }

    public boolean hasPersonalData() {
        return !message.analyses().personalData(text).isEmpty();
    }

    public boolean isShort() {
        return length() <= SHORT;
    }

    /** Returns whether it is too short to be a long explanation. */
    public boolean isChat() {
        return length() <= CHAT;
    }

    public boolean isQuestion() {
        return once("question", () -> QuestionForms.isQuestion(text));
    }

    /** Returns whether all of it is over or only supposed: 上个月也漏过, 万一掉下去砸到人. */
    public boolean isPastOrSupposed() {
        return parts().stream().allMatch(part -> ClauseTimes.shipped().isPastOrSupposed(part.text, message.analyses()));
    }

    /** Returns whether a cue stands in a question that is answered with yes or no. */
    public boolean doubts(Cue cue) {
        return parts().stream()
                .anyMatch(part -> (part.has(cue) || parts().size() == 1)
                        && (part.text.endsWith("吗") || AnswerPatterns.hasQuestionMark(part.text)));
    }

    public boolean isYes() {
        return YesNo.isYes(text);
    }

    public boolean isRefusal() {
        return AnswerPatterns.isRefusal(text);
    }

    public boolean onlyAdmitsMistake() {
        return text.contains("错")
                && CorrectionParser.parse(text).filter(String::isEmpty).isPresent();
    }

    public boolean isHearsay() {
        return DangerSigns.isHearsay(text);
    }

    /** Returns the things that it denies or calls faultless: 停电 in 不是停电, and 灯 in 灯没坏. */
    public Stream<Clause> denied() {
        return Stream.concat(
                Denials.in(text).stream().map(this::read), parts().stream().flatMap(part -> part.faultless().stream()));
    }

    /** Returns the rest beside what it has {@link #denied}. */
    public Clause affirmed() {
        return read(parts().stream()
                .filter(part -> part.faultless().isEmpty())
                .map(part -> Denials.removeFrom(part.text))
                .collect(Collectors.joining("，")));
    }

    private Optional<Clause> faultless() {
        return cues.of(Cue.FAULTLESS)
                .filter(cue -> cue.from() > 0 && cue.to() == text.length())
                .map(cue -> read(text.substring(0, cue.from())))
                .findFirst();
    }

    /** Returns how the model would read it as a whole message in another situation. */
    List<Labeller.Reading> readAlone(TurnSituation imagined) {
        return once(imagined, () -> {
            Situation other = imagined.toSituation(situation.scripts(), situation.texts(), message.reader());
            Message alone = Message.read(message.reader(), text, "", situation.scripts(), other.dialog());
            return Labeller.of(message).labels(other, alone, LEAST_PROBABILITY);
        });
    }

    /** Returns the probability that it has such a label as a first message. */
    public double probability(Predicate<Label> wanted) {
        return readAlone(TurnSituation.NONE).stream()
                .filter(reading -> reading.labels().stream().anyMatch(wanted))
                .mapToDouble(Labeller.Reading::probability)
                .sum();
    }

    /** The bar is low, because a lost report is the worse mistake. */
    public boolean mayBeReport() {
        return probability(Label::isReport) >= Thresholds.MAYBE_REPORT;
    }

    public boolean isReport() {
        return probability(Label::isReport) >= Thresholds.LIKELY;
    }

    public boolean isSureReport() {
        return probability(Label::isReport) >= Thresholds.TO_ACT;
    }

    /** Returns whether it is only anger or a threat. */
    public boolean isAnger() {
        return probability(label -> label.verb() == Verb.COMPLAIN) >= Thresholds.LIKELY;
    }

    public boolean mayBeAnger() {
        return probability(label -> label.verb() == Verb.COMPLAIN) >= Thresholds.MAYBE_REPORT;
    }

    /** Returns the problem that it names as a whole, if its category is clear. A salutation, background or a threat names none. */
    public Optional<Problem> problem() {
        // Words without a problem are the slowest to classify, because their characters point to no category.
        return once(
                "problem",
                () -> !mayBeReport()
                        ? Optional.empty()
                        : category().filter(Script::opensTicket).map(script -> new Problem(this, bySubject(script))));
    }

    /** A named subject beats a likelier category that the words name only as a place, or not at all: 电梯里有尿. */
    private Script bySubject(Script likeliest) {
        boolean named =
                namesThing(likeliest) && (likeliest.head().subjects().names().isEmpty() || statesFault);
        return possibleCategories()
                .filter(script -> !named && namesSubject(script))
                .findFirst()
                .orElse(likeliest);
    }

    /** Returns the script that it clearly belongs to, even if it names no fault. */
    public Optional<Script> category() {
        return categories(CLEAR_CATEGORY).findFirst();
    }

    /** Returns the scripts that it may belong to, the likeliest first. */
    public Stream<Script> possibleCategories() {
        return categories(POSSIBLE_CATEGORY);
    }

    public Optional<Script> sureCategory() {
        return categories(Analysis.CONFIDENCE_THRESHOLD).findFirst();
    }

    /** Returns whether staff have corrected the category of such words. */
    public boolean isTaught() {
        return message.understanding().taughtCategory(text).isPresent();
    }

    private Stream<Script> categories(double least) {
        return message.understanding().categories(text).stream()
                .takeWhile(guess -> guess.probability() >= least)
                .flatMap(guess -> situation.scripts().named(guess.category()).stream());
    }

    /** Returns whether it holds a keyword or a subject of the script. */
    public boolean namesThing(Script script) {
        return namesKeyword(script) || namesSubject(script);
    }

    public boolean namesKeyword(Script script) {
        return script.hasKeywordIn(text);
    }

    public boolean namesSubject(Script script) {
        return !script.head().subjects().namedIn(letters).isEmpty();
    }

    /** Returns whether it names the script's subject and nothing else. */
    public boolean onlyNames(Script script) {
        return (AnswerPatterns.isVague(letters, script) && script.isNamedIn(letters))
                || script.head().about().contains(letters);
    }

    /** Returns the row that it names of the office's list of problems that cannot wait. */
    public Optional<TodayList.Match> today() {
        MessageReader reader = message.reader();
        TodayList list = reader.understanding().todayList();
        return once("today", () -> list.find(reader.mask(text), reader.now().toLocalDate(), message.analyses()));
    }

    public DeadlineProtest protest() {
        return DeadlineProtest.in(text, message.analyses());
    }

    public boolean hasFaqEntry() {
        return message.understanding().findFaqEntry(text).isPresent();
    }

    private <T> T once(Object finding, Supplier<T> reader) {
        return message.analyses().once(this, finding, reader);
    }
}
