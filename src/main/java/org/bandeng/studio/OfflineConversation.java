package org.bandeng.studio;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.bandeng.community.OpenId;
import org.bandeng.community.Owners;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.EnglishReplies;
import org.bandeng.conversation.EstateEvidence;
import org.bandeng.conversation.InboundMessageWriter;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.Situations;
import org.bandeng.conversation.TextPlanner;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.answer.AnswerLookup;
import org.bandeng.conversation.command.FeatureCommands;
import org.bandeng.conversation.command.FeatureHandlers;
import org.bandeng.conversation.command.FeatureQuestions;
import org.bandeng.conversation.emergency.EmergencyReplies;
import org.bandeng.conversation.handler.CommandExecutor;
import org.bandeng.conversation.handler.CommandHandler;
import org.bandeng.conversation.handler.CommandHandlers;
import org.bandeng.conversation.handler.CorrectionHandlers;
import org.bandeng.conversation.handler.DialogHandlers;
import org.bandeng.conversation.handler.EmergencyHandlers;
import org.bandeng.conversation.handler.FollowUpHandlers;
import org.bandeng.conversation.handler.GeneralHandlers;
import org.bandeng.conversation.handler.QuestionHandlers;
import org.bandeng.conversation.handler.QuestionLimit;
import org.bandeng.conversation.handler.SilenceHandler;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.state.DialogJson;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.EngineResult;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.HomeAddress;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.outage.OutageNotices;
import org.bandeng.outage.chat.OutageCommands;
import org.bandeng.outage.chat.OutageHandlers;
import org.bandeng.publishing.DialogRelease;
import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;

/**
 * Answers messages without a server. A text is planned and carried out by the same classes as a real one. The caller supplies the
 * outcomes of actions, and {@link SimulatedOffice} the rest of the database.
 */
final class OfflineConversation {

    private static final ZoneId ZONE = ZoneOffset.UTC;

    private final DialogRelease release;
    private final PlaceDirectory directory;
    private final OfficeSettings community;
    private SimulatedOffice office;
    private StoredConversation state = StoredConversation.EMPTY;
    private boolean writesEnglish;

    OfflineConversation(DialogRelease release, PlaceDirectory directory, String community) {
        this.release = release;
        this.directory = directory;
        this.office = new SimulatedOffice(Story.Office.EMPTY, release, directory, Instant.EPOCH);
        // Stories quote the hours of the folder, whether an office has confirmed them or not.
        Map<String, String> settings = Map.of(OfficeSettings.NAME, community, OfficeSettings.HOURS_CONFIRMED, "true");
        this.community = new OfficeSettings(name -> settings.getOrDefault(name, ""));
    }

    /**
     * What a turn needs from outside the conversation.
     *
     * @param actions returns the outcome of an action
     * @param listener sees each run of the engine
     */
    record Surroundings(
            LocalDateTime now,
            @Nullable HomeAddress home,
            List<KnownTicket> tickets,
            boolean withStaff,
            Function<DialogAction, Input.Outcome> actions,
            Consumer<EngineResult> listener) {}

    StoredConversation state() {
        return state;
    }

    void setState(StoredConversation earlier) {
        state = earlier;
    }

    void setOffice(Story.Office contents, LocalDateTime start) {
        office = new SimulatedOffice(contents, release, directory, start.toInstant(ZoneOffset.UTC));
    }

    /** Answers a typed or tapped text. */
    TurnResult say(String text, String tap, Surroundings around) {
        return say(text, tap, around, (learned, situation, message, same, mayAskOutside) -> Mono.just(learned));
    }

    /** Answers a text by the readings that the review returns. */
    TurnResult say(String text, String tap, Surroundings around, TextPlanner.Review review) {
        MessageContext context = context(text, around);
        office.setTime(clock(around).instant());
        OutageCommands outages =
                new OutageCommands(office, new OutageNotices(release::notices, clock(around)), clock(around));
        FeatureCommands features = new FeatureCommands(List.of(office, outages), List.of());
        TextPlanner planner = new TextPlanner(
                same -> situation(context, around),
                features,
                review,
                new AnswerLookup(
                        office.documents(), actions(around), (_, _) -> Mono.empty(), community, clock(around)));
        return keep(planner.plan(context, text, tap, false)
                .doOnNext(plan -> writesEnglish = plan.writesEnglishAfter(context))
                .flatMap(plan -> executor(around, features, outages).execute(plan, context)));
    }

    private Mono<Situation> situation(MessageContext context, Surroundings around) {
        return new FeatureQuestions(office, clock(around))
                .of(context, Instant.MIN)
                .map(asked -> new Situations(context, clock(around).instant())
                        .of(around.withStaff() && state.passedOnAt() == null, around.tickets(), asked, true, true));
    }

    /** Gives the engine an event, a picture, a position or a silence. */
    TurnResult handle(Input input, Surroundings around) {
        MessageContext context = writesEnglish ? context("", around).inEnglish() : context("", around);
        DialogRunner dialogs = dialogs(around);
        Mono<TurnResult> turn = input instanceof Input.Silence silence
                ? new SilenceHandler(dialogs, clock(around)).handle(context, silence.last())
                : dialogs.runTurn(context, input)
                        .flatMap(result -> new QuestionLimit(dialogs).afterOtherMessage(result, context));
        return keep(turn.zipWith(
                        situation(context, around),
                        (result, situation) -> new EmergencyReplies(situation, "", context).applyTo(result))
                .map(new EnglishReplies(context)::applyTo));
    }

    /** Nothing here waits for I/O, so the result is there at once. It is stored and read back, as between real messages. */
    private TurnResult keep(Mono<TurnResult> turn) {
        TurnResult result;
        try {
            result = Objects.requireNonNull(turn.toFuture().getNow(null));
        } catch (CompletionException failed) {
            throw Exceptions.propagate(Objects.requireNonNullElse(failed.getCause(), failed));
        }
        state = DialogJson.read(DialogJson.write(result.after()), StoredConversation.class);
        return result;
    }

    private MessageContext context(String text, Surroundings around) {
        MessageContext context = new MessageContext(
                new Resident(
                        new ResidentId(0),
                        new OpenId("simulated"),
                        "",
                        true,
                        null,
                        "",
                        null,
                        false,
                        writesEnglish,
                        false),
                state,
                new InboundMessage.Content.Text(text, ""),
                1,
                null,
                InboundMessageWriter.Subjects.NONE,
                release,
                reader(around.home(), around.now()),
                Owners.of(directory),
                MessageContext.Understood.NOTHING);
        return new EstateEvidence(context, clock(around).instant()).atStart();
    }

    MessageReader reader(@Nullable HomeAddress home, LocalDateTime now) {
        return new MessageReader(release.understanding().forOneTurn(), directory, home, now);
    }

    private DialogRunner dialogs(Surroundings around) {
        return new DialogRunner(actions(around), community, clock(around), around.listener());
    }

    private static DialogActionExecutor actions(Surroundings around) {
        return new DialogActionExecutor() {
            @Override
            public Mono<Input.Outcome> execute(DialogAction action, MessageContext context) {
                return Mono.fromSupplier(() -> around.actions().apply(action));
            }

            @Override
            public boolean needsEstate(DialogAction.FindAnswer find) {
                return around.actions().apply(find).isTrue("answer.needs_estate");
            }
        };
    }

    private static Clock clock(Surroundings around) {
        return Clock.fixed(around.now().toInstant(ZoneOffset.UTC), ZONE);
    }

    private CommandExecutor executor(Surroundings around, FeatureCommands commands, OutageCommands outages) {
        DialogRunner dialogs = dialogs(around);
        DialogActionExecutor actions = actions(around);
        FeatureHandlers features = new FeatureHandlers(commands, office, release::notices, dialogs);
        // No member of staff answers here, and there are no accounts.
        CommandHandlers absent = () -> List.of(
                CommandHandler.of(
                        GeneralCommand.MessageToStaff.class,
                        (command, context) -> dialogs.runEvent("with-staff", context)),
                CommandHandler.of(GeneralCommand.class, (command, context) -> Mono.empty()));
        return new CommandExecutor(
                List.of(
                        new DialogHandlers(dialogs),
                        new FollowUpHandlers(dialogs, actions, (category, topic, context) -> "", community),
                        new EmergencyHandlers(dialogs, actions, clock(around)),
                        new GeneralHandlers(dialogs, actions, clock(around)),
                        features,
                        new OutageHandlers(outages, features),
                        new CorrectionHandlers(dialogs, actions),
                        new QuestionHandlers(
                                dialogs, actions, (category, topic, context) -> "", community, clock(around)),
                        absent),
                dialogs,
                actions,
                clock(around));
    }
}
