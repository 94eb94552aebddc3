package org.bandeng.conversation.correction;

import static java.util.Map.entry;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import lombok.With;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.policy.Decision;

/**
 * A command without its words, as staff see it.
 *
 * @param kind as in a {@link Label}
 * @param ticket the ticket's number; may be empty
 * @param subject the title of the script that it starts; may be empty
 * @param asked whether the bot only asked if this was meant
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record CommandSummary(
        Verb verb,
        String kind,
        String ticket,
        String subject,
        @With boolean asked) {

    /** The commands that are not named after their verb. */
    private static final Map<Class<?>, Verb> VERBS = Map.ofEntries(
            entry(DialogCommand.Back.class, Verb.CORRECT),
            entry(DialogCommand.Restart.class, Verb.CORRECT),
            entry(DialogCommand.Resume.class, Verb.RESTORE),
            entry(CorrectionCommand.NoteParking.class, Verb.COMMENT),
            entry(CorrectionCommand.AskRepair.class, Verb.CORRECT),
            entry(CorrectionCommand.UnknownPlace.class, Verb.COMMENT),
            entry(GeneralCommand.AnswerQuestions.class, Verb.ASK),
            entry(GeneralCommand.AnswerIfKnown.class, Verb.ASK),
            entry(GeneralCommand.MoveAway.class, Verb.SET_HOME),
            entry(GeneralCommand.ListTickets.class, Verb.SHOW_STATUS),
            entry(GeneralCommand.LookUpTicket.class, Verb.SHOW_STATUS),
            entry(GeneralCommand.TapRating.class, Verb.RATE),
            entry(GeneralCommand.DeclineSurvey.class, Verb.SKIP),
            entry(GeneralCommand.Deny.class, Verb.ANSWER),
            entry(GeneralCommand.LinkAccount.class, Verb.WORK),
            entry(GeneralCommand.Outage.class, Verb.FEATURE),
            entry(GeneralCommand.AnswerFeature.class, Verb.ANSWER));

    /** Marks words that stayed with their subject and might be another matter. */
    static final CommandSummary OTHER_MATTER = new CommandSummary(Verb.START, "other-matter", "", "", true);

    public CommandSummary {
        // The stored form leaves out what is empty.
        kind = Objects.requireNonNullElse(kind, "");
        ticket = Objects.requireNonNullElse(ticket, "");
        subject = Objects.requireNonNullElse(subject, "");
    }

    static CommandSummary of(Verb verb, String kind, String ticket) {
        return new CommandSummary(verb, kind, ticket, "", false);
    }

    /** Returns what a decision carries out, and then what it asks about. */
    public static List<CommandSummary> of(Decision decision, Scripts scripts) {
        Stream<CommandSummary> asked = Stream.empty();
        if (decision instanceof Decision.Confirm confirm) {
            asked = Stream.of(of(confirm.question()));
        } else if (decision instanceof Decision.Clarify which) {
            asked = Stream.of(of(of(which.command(), scripts).verb, "", ""));
        }
        return Stream.concat(
                        decision.commands().stream().map(command -> of(command, scripts)),
                        asked.map(each -> each.withAsked(true)))
                .distinct()
                .toList();
    }

    private static CommandSummary of(Confirmation question) {
        Verb verb = switch (question.kind()) {
            case WITHDRAW -> Verb.WITHDRAW;
            case SOLVED -> Verb.FIXED;
            case RESTORE -> Verb.RESTORE;
            case MOVE_AWAY -> Verb.SET_HOME;
            case ABANDON -> Verb.CANCEL;
            case DANGER -> Verb.RAISE_ALARM;
            case STILL_DANGER -> Verb.NO_DANGER;
            case TODAY -> Verb.RAISE_PRIORITY;
            case REPAIR -> Verb.CORRECT;
            case WORK -> Verb.WORK;
            case RELOCATE -> Verb.RELOCATE;
        };
        return of(verb, "", question.tickets().size() == 1 ? question.tickets().get(0) : "");
    }

    private static CommandSummary of(Command command, Scripts scripts) {
        if (command instanceof DialogCommand.Start start) {
            Optional<Script> script = scripts.named(start.script());
            return new CommandSummary(
                    Verb.START,
                    script.map(found -> kindOf(start, found)).orElse(""),
                    "",
                    script.map(Script::title).orElse(""),
                    false);
        }
        if (command instanceof GeneralCommand.Deny deny && deny.asked().kind() == Confirmation.Kind.DANGER) {
            return of(Verb.NO_DANGER, "", "");
        }

        Verb verb =
                named(command.getClass().getSimpleName()).orElse(VERBS.getOrDefault(command.getClass(), Verb.UNCLEAR));
        if (command instanceof FollowUpCommand.Schedule step) {
            return of(step);
        }
        if (command instanceof FollowUpCommand about) {
            return of(verb, kindOf(about), about.ticket().number());
        }
        if (command instanceof GeneralCommand.Work work) {
            return of(verb, work.action(), work.ticket());
        }
        return of(verb, "", command instanceof GeneralCommand.TapRating rating ? rating.ticket() : "");
    }

    private static CommandSummary of(FollowUpCommand.Schedule step) {
        Verb verb = step.ticket().isAssigned() ? Verb.WORK : Verb.COMMENT;
        String ticket = step.ticket().number();
        return switch (step.step()) {
            case PROPOSE -> of(verb, "visit-time", ticket);
            case AGREE -> of(verb, "visit-yes", ticket);
            case DECLINE, CANCEL -> of(verb, "visit-no", ticket);
            case ASK -> of(Verb.ASK_ABOUT, "when", ticket);
        };
    }

    private static String kindOf(DialogCommand.Start start, Script script) {
        if (script.opensTicket()) {
            return start.request().analysis().today() ? "today" : "";
        }
        return script.head().events().contains("thanks") ? "thanks" : "chat";
    }

    private static String kindOf(FollowUpCommand command) {
        boolean varies = command instanceof FollowUpCommand.Comment || command instanceof FollowUpCommand.AskAbout;
        if (!varies || command.reply().equals("words")) {
            return "";
        }
        return command.reply().equals("question") ? "other" : command.reply();
    }

    /** Reads a {@link #code}; empty if it is none. */
    static Optional<CommandSummary> parse(String code) {
        List<String> parts = List.of(code.split(":", -1));
        return parts.size() == 3
                ? named(parts.get(0)).map(verb -> of(verb, parts.get(1), parts.get(2)))
                : Optional.empty();
    }

    private static Optional<Verb> named(String name) {
        return Stream.of(Verb.values())
                .filter(verb -> verb.wireName().equals(name))
                .findFirst();
    }

    /** Returns its name in forms and in the database, such as {@code Urge::1013}. */
    public String code() {
        return String.join(":", verb.wireName(), kind, ticket);
    }

    /** Returns the verb's title; empty for thanks and small talk, which start a script but report nothing. */
    public String title() {
        return verb == Verb.START && !opensReport() ? "" : verb.title();
    }

    @JsonIgnore
    public boolean isOtherMatter() {
        return equals(OTHER_MATTER);
    }

    boolean opensReport() {
        return !isOtherMatter() && label("").isReport();
    }

    /** Returns the label for a whole message. */
    public Label label(String words) {
        return new Label(verb, kind, ticket, words);
    }
}
