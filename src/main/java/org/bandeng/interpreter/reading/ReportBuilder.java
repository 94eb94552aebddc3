package org.bandeng.interpreter.reading;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.chinese.Clauses;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.CorrectionParser;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Subjects;
import org.bandeng.dialog.slot.TextSlot;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.ScriptChoice;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Sentences;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Repair;
import org.bandeng.interpreter.english.EnglishWords;
import org.bandeng.nlu.question.Faq;

/**
 * Makes the commands that start a script.
 *
 * @param byModel whether a language model has chosen the commands
 * @param chosen the category that it has chosen for parts of the message
 */
public record ReportBuilder(Situation situation, Message message, boolean byModel, Map<String, Script> chosen) {

    /** A shorter report that fits no category says too little to send anybody. */
    private static final int MIN_CATCH_ALL_LETTERS = 8;

    public ReportBuilder(Situation situation, Message message) {
        this(situation, message, false, Map.of());
    }

    boolean isChosen(Input.Words words) {
        return chosen.containsKey(words.text());
    }

    private ScriptChoice choice() {
        return new ScriptChoice(situation.scripts(), message.understanding());
    }

    /** Returns the script for reports that fit no category. */
    public Optional<Script> catchAll() {
        return choice().catchAll();
    }

    public Optional<Command> start(Label label) {
        Input.Words words = message.words(label.words());
        Optional<KnownTicket> ticket = situation.ticket(label.target());
        return switch (label.kind()) {
            case "thanks" ->
                asksForRemark()
                        ? Optional.of(new DialogCommand.Answer(words))
                        : situation.scripts().forEvent("thanks").map(script -> start(script, words));
            case "chat" ->
                known(words)
                        .or(() -> choice().smallTalk(words.text()).map(script -> start(script, words)))
                        .or(() -> Optional.of(unclear(words)));
            case "also" -> ticket.flatMap(first -> alsoThere(first, words));
            case "nearby" ->
                ticket.map(first ->
                        report(words.place().named() ? words : message.reader().atPlaceOf(first, words)));
            case "today", "outage" -> Optional.of(report(words.forToday(true)));
            default -> Optional.of(report(isListedForToday(words) ? words.forToday(true) : words));
        };
    }

    private boolean isListedForToday(Input.Words words) {
        return message.isEnglish()
                && new EnglishWords(situation.texts(), message.reader().directory()).has("today", words.text());
    }

    /** Starts a script by its exact phrase. An address or a subject that came just before belongs to the report. */
    public Command start(Script script, Input.Words words) {
        boolean joins = script.opensTicket() && !situation.vagueOpening().isEmpty();
        Input.Words request = joins ? joined(words) : words;
        return new DialogCommand.Start(request.forScript(script.name()), joins);
    }

    /** Registers words that stayed with a subject as a matter of their own, whatever they resemble. */
    Command apart(String text) {
        Input.Words words = message.words(message.reader().mask(text));
        boolean asks = QuestionForms.isQuestion(words.text())
                && !Clause.of(situation, message).read(words).isReport();
        return situation
                .scripts()
                .faq()
                .filter(faq -> asks)
                .or(() -> choice().specific(words.text()))
                .or(choice()::catchAll)
                .map(script -> start(script, words))
                .orElseGet(() -> new GeneralCommand.RequestPerson(words));
    }

    /** A chosen category counts at once if it is specific and begins another matter than the open dialog's. */
    public Command report(Input.Words words) {
        return Optional.ofNullable(chosen.get(words.text()))
                .filter(any -> choice().taught(words.text()).isEmpty())
                .filter(script -> !script.equals(situation.askingScript().orElse(null))
                        && !script.equals(choice().catchAll().orElse(null)))
                .map(script -> start(script, words))
                .orElseGet(() -> reportByWords(words));
    }

    /** In English, "I want to report a problem" would outweigh the problem that follows. */
    private String telling(Input.Words words, Input.Words all) {
        return message.isEnglish() && specific(words.text()).isPresent() ? words.text() : all.text();
    }

    private Command reportByWords(Input.Words words) {
        Input.Words all = joined(words);
        String telling = telling(words, all);
        Optional<Script> own = choice().taught(all.text()).or(() -> choice().written(all.text()));
        Optional<Script> script =
                own.or(() -> Optional.ofNullable(chosen.get(words.text()))).or(() -> specific(telling));
        if (!situation.vagueOpening().isEmpty()
                && (script.isEmpty()
                        || script.equals(situation.askingScript())
                        || (own.isEmpty() && !choice().isLikely(script.get(), telling)))) {
            return new DialogCommand.Answer(words);
        }
        if (asksForWords()
                && (!words.place().named() || script.equals(situation.askingScript()))
                && !Clauses.beginsWithConnective(words.text())) {
            return new DialogCommand.Answer(words);
        }
        if (situation.isTakingReport() && script.equals(situation.askingScript()) && isSameReport(words)) {
            return words.place().named() ? new DialogCommand.Answer(words) : new DialogCommand.AddDetail(words);
        }
        return registered(words, script, own.isPresent());
    }

    private Command registered(Input.Words words, Optional<Script> script, boolean officesOwn) {
        boolean telling = words.text().codePoints().filter(Character::isLetter).count() >= MIN_CATCH_ALL_LETTERS;
        // No standard answer settles what has gone wrong for somebody: 补贴没到账.
        boolean grievance = !officesOwn
                && telling
                && script.stream().allMatch(Script::answersQuestions)
                && Clause.of(situation, message).read(words).mayBeReport();
        return (grievance ? choice().catchAll() : script)
                .map(taking -> start(taking, words))
                .or(() -> known(words))
                .or(() -> choice().catchAll().filter(any -> telling).map(any -> start(any, words)))
                .orElseGet(() -> unclear(words));
    }

    /** Thanks are what there is left to say after a rating. */
    private boolean asksForRemark() {
        return situation.isAskedBy("survey") && situation.isAsking(asked -> asked.isForText());
    }

    private boolean asksForWords() {
        return situation.isAsking(
                asked -> asked.isForText() && !asked.vague() && !asked.context().optional());
    }

    /** A report of the same kind goes on with the open one, unless it names a second place. */
    private boolean isSameReport(Input.Words words) {
        return !words.place().named()
                || situation.isAsking(asked -> asked.type().equals("place"));
    }

    /** Returns what the office itself has written for these words: a script or an answer. No labelled turn knows those. */
    Optional<Command> known(Input.Words words) {
        return choice().taught(words.text())
                .or(() -> choice().written(words.text()))
                .map(script -> start(script, words))
                .or(() -> answered(words));
    }

    /** Returns the question to the office, if the FAQ is sure of its answer. */
    Optional<Command> answered(Input.Words words) {
        return situation
                .scripts()
                .faq()
                .filter(script ->
                        !words.place().named() && faqEntry(words.text()).isPresent())
                .map(script -> question(script, words));
    }

    /** The built-in model takes some questions for anger, so a sure answer of the FAQ comes before its guess. */
    Command complaint(Input.Words words) {
        return answered(words)
                .filter(_ -> !byModel)
                .orElseGet(() -> new GeneralCommand.Complain(
                        unregistered(words).orElse(null) instanceof DialogCommand.Start start
                                ? start.request()
                                : words));
    }

    /** 上周报的漏水怎么还没人来 needs a ticket if the resident has none, because they reported it elsewhere. */
    Optional<Command> unregistered(Input.Words words) {
        return problemIn(words)
                .filter(report -> situation.reported().isEmpty()
                        && situation.dialogQuestion().isEmpty());
    }

    /** Returns a report if the words fit a category and name one of its subjects. */
    public Optional<Command> problemIn(Input.Words words) {
        return choice().specific(words.text())
                .filter(script -> (script.asksForPlace() && script.hasKeywordIn(words.text()))
                        || choice().taught(words.text()).isPresent())
                .map(script -> start(script, words));
    }

    /** Words that only name a subject (停车的事) start its script, if that asks what is wrong. */
    public Command unclear(Input.Words words) {
        List<Script> named = situation.scripts().ticketScripts().stream()
                .filter(script -> script.hasKeywordIn(words.text()))
                .filter(script -> AnswerPatterns.isVague(words.text(), script) && !script.answersQuestions())
                .filter(script -> script.questions()
                        .limit(1)
                        .anyMatch(first -> first.isAsked() && first.kind() instanceof TextSlot))
                .toList();
        return named.size() == 1 ? start(named.get(0), words) : new GeneralCommand.Unclear(words);
    }

    /** Asks the office. A follow-up question takes its subject from the one before: 居住证怎么办, then 要带啥材料. */
    public Optional<Command> ask(Label label) {
        Input.Words words = message.words(label.words());
        if (label.kind().equals("instead")) {
            return insteadOfReport(words);
        }
        Input.Words question =
                label.kind().equals("more") ? words.withText(situation.asked() + " " + words.text()) : words;
        Optional<Faq.Entry> entry = faqEntry(question.text());
        Optional<Script> own = choice().written(words.text())
                .filter(script -> !(script.opensTicket() && script.asksForPlace())
                        && entry.filter(found ->
                                        script.isNamedIn(found.questions().toString()))
                                .isEmpty())
                .or(() -> choice().taught(words.text()).filter(script -> !script.answersQuestions()));
        if (own.isPresent()) {
            return own.map(script -> start(script, words));
        }
        Optional<Script> faq = situation.scripts().faq();
        if (situation.awaitsQuestion()) {
            return Optional.of(new DialogCommand.Answer(words));
        }
        return Optional.of(faq.map(script -> question(script, question)).orElseGet(() -> report(words)));
    }

    /** What the bot has taken for a report goes to the office as a question, with its first words. */
    private Optional<Command> insteadOfReport(Input.Words words) {
        return situation
                .dialogQuestion()
                .flatMap(asked -> situation.scripts().faq().map(faq -> {
                    Input.Words all = message.words(asked.opening() + "，" + words.text());
                    return new DialogCommand.Start(all.forScript(faq.name()), true);
                }));
    }

    private static Command question(Script faq, Input.Words words) {
        return new GeneralCommand.Ask(words.forScript(faq.name()));
    }

    private Optional<Faq.Entry> faqEntry(String question) {
        return message.understanding().findFaqEntry(question);
    }

    /** 4单元也是 reports a ticket's problem for a second place, where somebody else may be responsible. */
    private Optional<Command> alsoThere(KnownTicket first, Input.Words words) {
        PlaceMatch place = message.reader().placeNear(words.text(), first.placeId());
        if (!place.named()
                || (place.isOne() && first.place().startsWith(place.one().name()))) {
            return Optional.of(FollowUpCommand.Comment.plain(first, words));
        }
        String text =
                situation.texts().render("also-there", Map.of("text", words.text(), "ticket.number", first.number()));
        return situation
                .scripts()
                .named(first.script())
                .filter(Script::asksForPlace)
                .map(script ->
                        start(script, new Input.Words(text, words.analysis().withPlace(place))));
    }

    /** Returns the name of the script that would take these words as a report; empty if there is none. */
    public String category(String words) {
        return specific(words).or(choice()::catchAll).map(Script::name).orElse("");
    }

    private Optional<Script> specific(String words) {
        return choice().taught(words)
                .or(() -> choice().specific(
                                new Sentences(Clause.of(situation, message).read(words)).body()));
    }

    /** Returns the category of a report that has come in pieces, which is that of the whole. */
    public String category(List<String> pieces) {
        return category(textOf(pieces));
    }

    /** Returns the pieces of a story as one message. */
    public String textOf(List<String> pieces) {
        return message.reader().mask(String.join("\n", pieces));
    }

    /** Returns the category that a correction names instead of the present one; empty if it names none that is likely. */
    Optional<Script> correctedScript(String words, String present) {
        if (chosen.containsKey(words)) {
            return Optional.of(chosen.get(words))
                    .filter(script -> !script.name().equals(present) && script.asksForPlace());
        }
        String meant = CorrectionParser.withoutNegatedPart(words);
        return choice().specific(meant)
                .filter(script ->
                        !script.name().equals(present) && script.asksForPlace() && choice().isLikely(script, meant));
    }

    private Input.Words joined(Input.Words words) {
        if (situation.vagueOpening().isEmpty()
                || situation.texts().isListed(Repair.OTHER_MATTER, situation.vagueOpening())) {
            return words;
        }
        Input.Words all = message.words(situation.vagueOpening() + " " + words.text());
        return all.forToday(words.today());
    }

    /**
     * Makes one command of the reports in one message. They are taken one after the other, and those that name no place have
     * the place of the whole message.
     */
    private Command together(List<DialogCommand.Start> reports) {
        PlaceMatch shared = message.place();
        List<Input.Words> requests = new ArrayList<>();
        for (DialogCommand.Start report : reports) {
            Input.Words words = report.request();
            Input.Words located = words.place().named()
                    ? words
                    : words.at(requests.isEmpty() ? shared : requests.get(0).place());
            int last = requests.size() - 1;
            if (last >= 0 && isSame(requests.get(last), located)) {
                requests.set(
                        last, requests.get(last).withText(requests.get(last).text() + "，" + words.text()));
            } else {
                requests.add(located);
            }
        }
        return DialogCommand.Start.of(requests, reports.get(0).replaces());
    }

    private boolean isSame(Input.Words one, Input.Words other) {
        return one.script().equals(other.script())
                && situation.scripts().named(one.script()).stream()
                        .map(script -> script.head().subjects())
                        .noneMatch(subjects ->
                                Subjects.differ(subjects.namedIn(one.text()), subjects.namedIn(other.text())))
                && one.place().places().equals(other.place().places());
    }

    /** Joins the reports of one message. 我住3号楼501，门禁坏了 names the place of the report too. */
    List<Command> joined(List<Command> commands) {
        List<DialogCommand.Start> starts = commands.stream()
                .filter(DialogCommand.Start.class::isInstance)
                .map(DialogCommand.Start.class::cast)
                .toList();
        boolean namesHome = commands.stream()
                .anyMatch(command -> command instanceof GeneralCommand.SetHome
                        || (command instanceof DialogCommand.Answer && !situation.isTakingReport()));
        boolean sharePlace = starts.size() > (namesHome ? 0 : 1);
        Stream<Command> others = commands.stream().filter(command -> !sharePlace || !starts.contains(command));
        return Stream.concat(others, sharePlace ? Stream.of(together(starts)) : Stream.empty())
                .distinct()
                .toList();
    }
}
