package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Subjects;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.dialog.slot.SlotMatch;
import org.bandeng.dialog.slot.TextSlot;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.TextVectorizer;

/** Takes a report for the sender's open ticket of the same category and place, unless the things differ. */
record RepeatedReports(Situation situation, Message message, ProblemReader problems) {

    /** From this similarity on, two reports that share no subject or keyword of their script are about one thing. */
    private static final double SAME_THING = 0.3;

    /** Returns urging if the message repeats the words of an open ticket. */
    Optional<Decision> sentTwice() {
        Input.Words words = message.words();
        boolean named = words.analysis().place().named();
        if (situation.dialogQuestion().isPresent() || situation.sender().withStaff()) {
            return Optional.empty();
        }
        // Without a place, the same words on another day may be about another building.
        return tickets()
                .filter(ticket -> named || ticket.isToldWithin(CommandPolicy.ONE_TALK))
                .filter(ticket -> isRepeated(words.text(), ticket))
                .filter(ticket -> !named || isAt(ticket, words.analysis().place()) || isVerbatim(words.text(), ticket))
                .findFirst()
                .map(ticket -> Decision.Execute.of(new FollowUpCommand.Urge(ticket, words)));
    }

    List<Command> applyTo(List<Command> commands) {
        return commands.stream()
                .flatMap(command -> command instanceof DialogCommand.Start start
                        ? withoutRepeats(start)
                        : command instanceof DialogCommand.Answer answer
                                ? afterAnswer(answer).map(this::withPriority).orElseGet(() -> Stream.of(command))
                                : Stream.of(command))
                .toList();
    }

    private Stream<Command> withoutRepeats(DialogCommand.Start start) {
        List<Command> commands = new ArrayList<>();
        List<Input.Words> fresh = new ArrayList<>();
        for (Input.Words request : ReportParts.requestsOf(start)) {
            situation
                    .scripts()
                    .named(request.analysis().script())
                    .flatMap(script -> placeOf(request, script)
                            .flatMap(place -> sameTicket(script, place, request.text()))
                            .or(() -> currentTicket(script, request)))
                    .ifPresentOrElse(
                            ticket -> commands.add(
                                    start.replaces() && commands.isEmpty()
                                            ? new FollowUpCommand.SameProblem(ticket, request)
                                            : about(ticket, request)),
                            () -> fresh.add(request));
        }
        if (commands.isEmpty()) {
            return Stream.of(start);
        }
        return Stream.concat(
                commands.stream(), fresh.isEmpty() ? Stream.empty() : Stream.of(ReportParts.startOf(fresh, false)));
    }

    private static Command about(KnownTicket ticket, Input.Words words) {
        if (isRepeated(words.text(), ticket)) {
            return new FollowUpCommand.Urge(ticket, words);
        }
        if (words.analysis().today() && NewMatter.isShort(words.text())) {
            return new FollowUpCommand.RaisePriority(ticket, words);
        }
        return ticket.isToldWithin(CommandPolicy.ONE_TALK)
                ? FollowUpCommand.Comment.plain(ticket, words)
                : new FollowUpCommand.Urge(ticket, words);
    }

    /** Returns the place that the script would register the report at without asking. */
    private Optional<Answer> placeOf(Input.Words request, Script script) {
        PlaceMatch place = request.analysis().place();
        if (place.named()) {
            return place.isOne() ? Optional.of(place.one().answer()) : Optional.empty();
        }
        return Optional.ofNullable(message.reader().home())
                .filter(any -> script.questions()
                        .anyMatch(question -> question.kind() instanceof PlaceSlot slot && slot.home()))
                .map(home -> home.candidate().answer());
    }

    /** The answer to the question for the place can show that the report has its ticket. */
    private Optional<FollowUpCommand.SameProblem> afterAnswer(DialogCommand.Answer answer) {
        OpenQuestion.OfDialog asked = situation.dialogQuestion().orElse(null);
        if (asked == null
                || !situation.isTakingReport()
                || !(asked.slot() instanceof PlaceSlot)
                || !(asked.slot().parse(answer.words(), asked.context()) instanceof SlotMatch.Filled filled)) {
            return Optional.empty();
        }
        Input.Words all =
                answer.words().withText(saidSoFar(asked) + "，" + answer.words().text());
        return situation
                .askingScript()
                .flatMap(script -> sameTicket(script, filled.answer(), all.text()))
                .map(ticket -> new FollowUpCommand.SameProblem(ticket, all));
    }

    /** After a vague opening, the problem stands in an answer. */
    private String saidSoFar(OpenQuestion.OfDialog asked) {
        DialogFrame report = situation.dialog().top();
        Map<String, Answer> answers = report == null ? Map.of() : report.answers();
        Stream<String> details = situation.askingScript().stream()
                .flatMap(Script::questions)
                .filter(question -> question.kind() instanceof TextSlot)
                .flatMap(question -> Stream.ofNullable(answers.get(question.slot())))
                .map(Answer::text)
                .filter(detail -> !asked.opening().contains(detail));
        return Stream.concat(Stream.of(asked.opening()), details).collect(Collectors.joining("，"));
    }

    /** A report that cannot wait raises the ticket that takes its place. */
    private Stream<Command> withPriority(FollowUpCommand.SameProblem same) {
        DialogFrame report = situation.dialog().top();
        return report != null && report.opening().analysis().today()
                ? Stream.of(same, new FollowUpCommand.RaisePriority(same.ticket(), same.words()))
                : Stream.of(same);
    }

    private Optional<KnownTicket> sameTicket(Script script, Answer place, String words) {
        return tickets()
                .filter(ticket -> ticket.script().equals(script.name()) && isAt(ticket, place))
                .filter(ticket -> isRepeated(words, ticket) || isSameThing(script, words, ticket))
                .findFirst();
    }

    /** Words without a place go on with the ticket that the talk is about, if they are about the same thing. */
    private Optional<KnownTicket> currentTicket(Script script, Input.Words request) {
        return tickets()
                .filter(ticket -> !request.analysis().place().named() && ticket.isToldWithin(CommandPolicy.ONE_TALK))
                .filter(ticket -> ticket.script().equals(script.name()) && isSameThing(script, request.text(), ticket))
                .findFirst();
    }

    private Stream<KnownTicket> tickets() {
        return situation.ownOpenTickets().stream().filter(ticket -> !ticket.urgent());
    }

    private static boolean isAt(KnownTicket ticket, PlaceMatch place) {
        return place.isOne() && isAt(ticket, place.one().answer());
    }

    /** Two floors or two flats of one unit are two places. */
    private static boolean isAt(KnownTicket ticket, Answer place) {
        String id =
                ticket.placeId() == null ? "" : String.valueOf(ticket.placeId().value());
        return id.equals(place.value()) && !ticket.place().isEmpty() && ticket.isAt(place.text());
    }

    private static boolean isVerbatim(String words, KnownTicket ticket) {
        return AnswerPatterns.normalize(words).equals(AnswerPatterns.normalize(ticket.words()));
    }

    /** The first report may have got its address only as an answer. */
    private static boolean isRepeated(String words, KnownTicket ticket) {
        String plain = PlainText.withoutAddress(words);
        return !plain.isEmpty() && plain.equals(PlainText.withoutAddress(ticket.words()));
    }

    private boolean isSameThing(Script script, String words, KnownTicket ticket) {
        String now = PlainText.withoutAddress(words);
        String before = PlainText.withoutAddress(ticket.words());
        Set<String> subjects = script.head().subjects().namedIn(now);
        Set<String> earlier = script.head().subjects().namedIn(before);
        boolean differ = problems.wordsOf("another").anyMatch(word -> now.contains(word) && !before.contains(word))
                || problems.has("not-same", now)
                || Subjects.differ(numbersIn(words), numbersIn(ticket.words()))
                || (!earlier.isEmpty() && !earlier.containsAll(subjects));
        if (differ) {
            return false;
        }
        if (!subjects.isEmpty() && !earlier.isEmpty()) {
            return true;
        }
        TextVectorizer vectorizer = message.reader().understanding().vectorizer();
        return script.head().about().stream()
                .filter(keyword -> now.contains(keyword) && before.contains(keyword))
                .findFirst()
                .map(keyword -> qualifiesAlike(now.substring(0, now.indexOf(keyword)), before, ticket))
                .orElseGet(() -> vectorizer
                                .vector(now, message.analyses())
                                .similarity(vectorizer.vector(before, message.analyses()))
                        >= SAME_THING);
    }

    /** What stands before a keyword says which one is meant: 门口的灯 is not 楼道灯, but a bare 灯 is. */
    private static boolean qualifiesAlike(String qualifier, String before, KnownTicket ticket) {
        List<String> pairs = IntStream.range(1, qualifier.length())
                .mapToObj(end -> qualifier.substring(end - 1, end + 1))
                .filter(pair -> !pair.contains("的") && !ticket.place().contains(pair))
                .toList();
        return pairs.isEmpty() || pairs.stream().anyMatch(before::contains);
    }

    /** Numbers besides the address tell sockets, bays and cars apart. */
    private static Set<String> numbersIn(String words) {
        return Stream.of(PlainText.withoutAddress(words).split("[^0-9a-z]+"))
                .filter(number -> !number.isEmpty())
                .collect(Collectors.toSet());
    }
}
