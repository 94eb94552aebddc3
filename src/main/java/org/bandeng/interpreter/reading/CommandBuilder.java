package org.bandeng.interpreter.reading;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.community.PlaceId;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.CorrectionParser;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.RatingParser;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.slot.SlotType;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Verdict;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.nlu.danger.RescueCalls;
import org.bandeng.nlu.privacy.PersonalData;
import org.jspecify.annotations.Nullable;

/** Turns the labels that a model has chosen into commands, with the values that the readers find in their words. */
public final class CommandBuilder {

    /** A withdrawn ticket can be restored for this long. After that, its words are reported again. */
    private static final Duration RESTORABLE = Duration.ofHours(24);

    private static final Duration SAME_CONVERSATION = Duration.ofHours(12);

    private static final Set<Verb> OF_EMERGENCY = EnumSet.of(Verb.UPDATE_EMERGENCY, Verb.NO_DANGER, Verb.ALL_CLEAR);

    private final Situation situation;
    private final Message message;
    private final ReportBuilder reports;

    public CommandBuilder(Situation situation, Message message) {
        this(new ReportBuilder(situation, message));
    }

    /** Builds a language model's choice, in which parts of the message may have their category. */
    public CommandBuilder(Situation situation, Message message, Map<String, Script> chosen) {
        this(new ReportBuilder(situation, message, true, chosen));
    }

    private CommandBuilder(ReportBuilder reports) {
        this.situation = reports.situation();
        this.message = reports.message();
        this.reports = reports;
    }

    /** Returns empty if a label has no command here, such as a correction of the place that names none. */
    public Optional<Interpretation> build(List<Label> labels, double probability) {
        List<List<Command>> parts = new ArrayList<>();
        for (Label label : new ScheduleBuilder(situation, message).joined(labels)) {
            List<Command> part = new DeferredCommands(() -> build(label, labels));
            if (!alwaysHasCommand(label) && part.isEmpty()) {
                return Optional.empty();
            }
            parts.add(part);
        }
        List<Command> commands = new DeferredCommands(
                () -> reports.joined(parts.stream().flatMap(List::stream).toList()));
        return Optional.of(new Interpretation(commands, probability, labels));
    }

    /** These labels search the categories or the FAQ, which is slow, and have a command whatever is found. */
    private static boolean alwaysHasCommand(Label label) {
        return label.target().isEmpty()
                && switch (label.verb()) {
                    case START -> List.of("", "today", "outage", "chat").contains(label.kind());
                    case ASK -> List.of("", "more", "outage").contains(label.kind());
                    case COMPLAIN, SHOW_STATUS, UNCLEAR -> label.kind().isEmpty();
                    default -> false;
                };
    }

    /** Builds what staff say that the whole message means. Unlike a guess, a report stays a report, and an alarm is possible. */
    public Optional<Interpretation> buildCorrected(Label label, double probability) {
        Input.Words words = message.words();
        Optional<Command> command;
        if (label.verb() == Verb.RAISE_ALARM) {
            command = situation
                    .scripts()
                    .forEvent("emergency")
                    .map(script -> new EmergencyBuilder(situation, message).alarm(message.alarm(), message.text()));
        } else if (label.verb() == Verb.ANSWER) {
            command = situation.dialogQuestion().map(asked -> new DialogCommand.Answer(words));
        } else if (label.isReport()) {
            Input.Words request = words.forToday(label.kind().equals("today"));
            command = situation
                    .scripts()
                    .named(reports.category(words.text()))
                    .map(script -> reports.start(script, request));
        } else {
            return build(List.of(label), probability);
        }
        return command.map(built -> new Interpretation(List.of(built), probability, List.of(label)));
    }

    private List<Command> build(Label label, List<Label> all) {
        Input.Words words = message.words(label.words());
        if (label.verb() == Verb.WITHDRAW && label.target().isEmpty()) {
            return situation.ownOpenTickets().stream()
                    .<Command>map(ticket -> new FollowUpCommand.Withdraw(ticket, words))
                    .toList();
        }
        if (label.verb() == Verb.NO_DANGER
                && situation.confirmation(Confirmation.Kind.DANGER).isPresent()) {
            return List.of(new AnswerBuilder(situation, message)
                    .guessedDenial(
                            situation.confirmation(Confirmation.Kind.DANGER).orElseThrow()));
        }
        Situation.Emergency open = situation.emergency();
        if (open != null
                && (OF_EMERGENCY.contains(label.verb())
                        || (label.verb() == Verb.RELOCATE
                                && !open.calledOff()
                                && label.target().equals(open.ticket().number())))) {
            return inEmergency(open, all);
        }
        if (ScheduleBuilder.isAboutVisit(label)) {
            return new ScheduleBuilder(situation, message).build(label).stream().toList();
        }
        Optional<KnownTicket> ticket = situation.ticket(label.target());
        Optional<Command> command = switch (label.verb()) {
            case START -> reports.start(label);
            case RAISE_ALARM -> reports.start(new Label(Verb.START, "today", "", label.words()));
            case ASK -> reports.ask(label);
            case ANSWER -> new AnswerBuilder(situation, message).answer(label);

            case WORK -> Optional.of(new GeneralCommand.Work(label.kind(), jobOf(label), words.text(), true));
            default -> ticket.isPresent() ? aboutTicket(label, ticket.get(), words) : general(label, words);
        };
        return command.stream().toList();
    }

    private String jobOf(Label label) {
        return new JobNames(situation, message).otherJob().orElse(label.target());
    }

    /** All words about an emergency go to its ticket at once, so 120打了 and 我抬不动他 make one command. */
    private List<Command> inEmergency(Situation.Emergency open, List<Label> all) {
        List<String> kinds = all.stream()
                .filter(label -> label.verb() == Verb.UPDATE_EMERGENCY)
                .map(Label::kind)
                // A guess never withholds the numbers to call. The English advice always has them.
                .map(kind -> kind.equals("called")
                                && !message.isEnglish()
                                && !RescueCalls.isStated(open.kind(), message.text())
                        ? ""
                        : kind)
                .toList();
        Optional<Label> place =
                all.stream().filter(label -> label.verb() == Verb.RELOCATE).findFirst();
        if (kinds.isEmpty() && place.isEmpty()) {
            return List.of(
                    all.stream().anyMatch(label -> label.verb() == Verb.NO_DANGER)
                            ? new EmergencyBuilder(situation, message).noDanger(open.ticket(), message.text())
                            : new EmergencyCommand.AllClear(open.ticket(), message.words()));
        }
        String kind = Stream.of("question", "hurry", "called")
                .filter(kinds::contains)
                .findFirst()
                .orElse("");
        EmergencyBuilder builder = new EmergencyBuilder(situation, message);
        EmergencyCommand.UpdateEmergency update = builder.update(open, kind, kinds.contains("called"));
        if (situation.isAskedBy("emergency") && message.place().named()) {
            // Nobody can be sent without the place, whatever else the words say.
            Command answer = new AnswerBuilder(situation, message).toDialog(message.words());
            return all.stream().anyMatch(label -> label.verb() == Verb.ANSWER)
                    ? List.of(update)
                    : kind.isEmpty() ? List.of(answer) : List.of(answer, update);
        }
        return List.of(place.map(label -> builder.at(update, label.words())).orElse(update));
    }

    private Optional<Command> aboutTicket(Label label, KnownTicket ticket, Input.Words words) {
        return Optional.ofNullable(
                switch (label.verb()) {
                    case COMMENT ->
                        new FollowUpCommand.Comment(ticket, label.kind().isEmpty() ? "words" : label.kind(), words);
                    case ASK_ABOUT -> question(ticket, label.kind(), words);
                    case SHOW_STATUS -> new FollowUpCommand.ShowStatus(ticket, words);
                    case URGE -> new FollowUpCommand.Urge(ticket, words);
                    case COMPLAIN -> new FollowUpCommand.Complain(ticket, words);
                    case RAISE_PRIORITY -> new FollowUpCommand.RaisePriority(ticket, words);
                    case RELOCATE -> relocate(ticket, words);
                    case RECATEGORIZE -> recategorize(ticket, words);
                    case FIXED -> new FollowUpCommand.Fixed(ticket, words);
                    case NOT_FIXED -> notFixed(ticket, words);
                    case WITHDRAW -> new FollowUpCommand.Withdraw(ticket, words);
                    case RESTORE ->
                        ticket.changed().compareTo(RESTORABLE) < 0
                                ? new FollowUpCommand.Restore(ticket, words)
                                : reports.report(ticket.locate(message.words(ticket.words())));
                    case RATE -> isBareAnswer(words) ? null : rate(ticket, Integer.parseInt(label.kind()), words);
                    case SAME_PROBLEM ->
                        new FollowUpCommand.SameProblem(
                                ticket, words.withText(situation.opening() + "，" + words.text()));
                    case OTHER_PROBLEM -> new FollowUpCommand.OtherProblem(ticket, words);
                    default -> null;
                });
    }

    /** Said again at the question whether to reopen, it is the answer. */
    private Command notFixed(KnownTicket ticket, Input.Words words) {
        // A low rating has reopened the ticket, and the survey has asked what is still wrong.
        DialogFrame asking = situation.dialog().top();
        if (asking != null
                && situation.isAskedBy("survey")
                && asking.answers().getOrDefault("low", Answer.NOTHING).value().equals("true")) {
            return new DialogCommand.Answer(words);
        }
        return situation.isAskedToReopen()
                        && new Verdict(Clause.of(situation, message).read(words)).saysNotFixed()
                ? new DialogCommand.Answer(Input.Words.of(Answer.of(true).text()))
                : new FollowUpCommand.NotFixed(ticket, words);
    }

    /** The office's own answer comes before passing a question on. The survey explains its scale by asking again. */
    private Command question(KnownTicket ticket, String kind, Input.Words words) {
        if (kind.equals("rating") && ticket.surveyed() != null) {
            return new FollowUpCommand.Rate(ticket, 0, false, "", words);
        }
        if (kind.equals("when")) {
            return new ScheduleBuilder(situation, message)
                    .question(ticket, words)
                    .orElseGet(() -> new FollowUpCommand.AskAbout(ticket, kind, words));
        }
        return kind.equals("other") || kind.equals("rating")
                ? reports.answered(words).orElseGet(() -> new FollowUpCommand.AskAbout(ticket, "question", words))
                : new FollowUpCommand.AskAbout(ticket, kind, words);
    }

    /** A resident who only repeats the building must not lose the flat. */
    private Command relocate(KnownTicket ticket, Input.Words words) {
        PlaceMatch place = message.correctedPlace(words.text(), ticket);
        return !place.isClear() || ticket.isWithin(place.one().name())
                ? FollowUpCommand.Comment.plain(ticket, words)
                : new FollowUpCommand.Relocate(ticket, words.at(place));
    }

    private Command recategorize(KnownTicket ticket, Input.Words words) {
        String meant = CorrectionParser.withoutNegatedPart(words.text());
        boolean stillNamed = situation.isScript(ticket.script(), script -> script.hasKeywordIn(meant));
        String script = reports.correctedScript(words.text(), ticket.script())
                .filter(other -> !stillNamed || reports.isChosen(words))
                .map(Script::name)
                .orElse("");
        return new FollowUpCommand.Recategorize(ticket, script, words);
    }

    /** A single digit that is a rating was read as an exact command. */
    private boolean isBareAnswer(Input.Words words) {
        return message.text().strip().length() == 1
                && RatingParser.parse(words.text()).isPresent();
    }

    /** A score that the words state counts, whatever the model has guessed. Only a stated one replaces a rating. */
    private @Nullable Command rate(KnownTicket ticket, int guessed, Input.Words words) {
        String text = words.text();
        OptionalInt stated =
                RatingParser.parse(RatingParser.correction(text, true).orElse(text));
        if (stated.isPresent() && isRemarkOnRating(ticket, text)) {
            return situation.isAskedBy("survey")
                    ? new DialogCommand.Answer(words)
                    : FollowUpCommand.Comment.plain(ticket, words);
        }
        if (stated.isPresent()) {
            return new FollowUpCommand.Rate(ticket, stated.getAsInt(), true, RatingParser.remark(text), words);
        }
        OptionalInt named = RatingParser.find(text);
        // Words that name several scores, or ask something, give none of them.
        boolean open = RatingParser.namesSeveral(text) || AnswerPatterns.hasQuestionMark(text);
        // 本来想给5分 names a score too, so the words must own a mistake and the model must read the same score.
        boolean corrects = !open && named.equals(OptionalInt.of(guessed)) && RatingParser.ownsMistake(text);
        if (ticket.surveyed() == null) {
            return corrects ? new FollowUpCommand.Rate(ticket, guessed, false, "", words) : null;
        }
        boolean sure = !open && named.isPresent();
        return sure || ticket.awaitsVerdict()
                ? new FollowUpCommand.Rate(ticket, open ? 0 : named.orElse(guessed), sure, text, words)
                : null;
    }

    /** 满意 after a 5 says how it was. Only a number or an express correction replaces a rating. */
    private boolean isRemarkOnRating(KnownTicket ticket, String text) {
        return ticket.surveyed() == null
                && RatingParser.isWithoutNumber(text)
                && RatingParser.correction(text, true).isEmpty()
                && !RatingParser.ownsMistake(message.text());
    }

    private Optional<Command> general(Label label, Input.Words words) {
        return Optional.ofNullable(
                switch (label.verb()) {
                    case CORRECT -> correct(words);
                    case ADD_DETAIL ->
                        situation.isTakingReport() ? new DialogCommand.AddDetail(words) : reports.report(words);
                    case SKIP -> new DialogCommand.Skip(words);
                    case CANCEL -> new DialogCommand.Cancel(words);
                    case REPEAT_QUESTION -> new DialogCommand.RepeatQuestion(words);
                    case SHOW_STATUS ->
                        reports.unregistered(words).orElseGet(() -> new GeneralCommand.ListTickets(words));
                    case COMPLAIN -> reports.complaint(words);
                    case SET_HOME -> home(label, words);
                    case SET_CONTACT -> contact(words);
                    case REQUEST_PERSON -> new GeneralCommand.RequestPerson(words);
                    case RETURN_TO_BOT -> new GeneralCommand.ReturnToBot();
                    case MESSAGE_TO_STAFF -> new GeneralCommand.MessageToStaff();
                    case UNCLEAR ->
                        label.isAside()
                                ? new GeneralCommand.Unclear(words)
                                : reports.known(words).orElseGet(() -> reports.unclear(words));
                    case FEATURE ->
                        new GeneralCommand.Feature(label.kind(), GeneralCommand.Feature.Trigger.LEARNED, words.text());
                    default -> null;
                });
    }

    /** No guess deletes an address. A rule asks the sender, and until then the words are only words. */
    private Command home(Label label, Input.Words words) {
        return label.isMoveAway()
                ? new GeneralCommand.Unclear(words)
                : new GeneralCommand.SetHome(latestTicket(), withCorrectedPlace(words, null));
    }

    /** 不是灯 是门禁 starts the other script. Any other correction is one of an answer. */
    private Command correct(Input.Words words) {
        String script = situation.askingScript().map(Script::name).orElse("");
        Optional<Script> other = reports.correctedScript(words.text(), script)
                .filter(each -> situation.isTakingReport() && !words.place().named())
                .filter(each -> reports.isChosen(words) || each.hasKeywordIn(words.text()));
        if (other.isPresent()) {
            Input.Words all = message.words(situation.opening() + "，" + words.text());
            return new DialogCommand.Start(all.forScript(other.get().name()), true);
        }
        String earlier = DialogEngine.contextPlaceId(situation.scripts(), situation.dialog());
        return new DialogCommand.Correct(
                withCorrectedPlace(words, earlier.isEmpty() ? null : new PlaceId(Long.parseLong(earlier))));
    }

    private Input.Words withCorrectedPlace(Input.Words words, @Nullable PlaceId earlier) {
        String right = CorrectionParser.withoutNegatedPart(words.text());
        PlaceMatch place = earlier == null
                ? message.words(right).place()
                : message.reader().placeNear(right, earlier);
        return place.named() ? words.at(place) : words;
    }

    private @Nullable Command contact(Input.Words words) {
        if (situation.sender().withStaff()) {
            // The colleague who asked takes it with one click. With an open ticket, PhoneRule stores it at once.
            return new GeneralCommand.MessageToStaff();
        }
        String phone = SlotType.plain("phone")
                .extractMentioned(words)
                .map(Answer::value)
                .orElse("");
        String name = message.analyses().personalData(words.text()).stream()
                .filter(found -> found.kind() == PersonalData.Kind.NAME)
                // 我是王芳的女儿 names another person.
                .filter(found -> !words.text().startsWith("的", found.to()))
                .map(found -> words.text().substring(found.from(), found.to()))
                .findFirst()
                .orElse("");
        return phone.isEmpty() && name.isEmpty()
                ? null
                : new GeneralCommand.SetContact(name, phone, latestTicket(), words);
    }

    private String latestTicket() {
        return situation
                .openTicketWithin(SAME_CONVERSATION)
                .map(KnownTicket::number)
                .orElse("");
    }
}
