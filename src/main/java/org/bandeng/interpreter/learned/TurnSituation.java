package org.bandeng.interpreter.learned;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bandeng.community.PlaceId;
import org.bandeng.data.Coded;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.slot.ChoiceSlot;
import org.bandeng.dialog.slot.SlotType;
import org.bandeng.dialog.slot.TextSlot;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.HomeAddress;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.notification.ChatQuestion;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.DurationStyle;

/**
 * A situation as a labelled turn writes it. What is left out is empty, and ages are relative, so that turns do not expire.
 *
 * @param home the sender's address in words
 * @param asked the question that the bot has just answered
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record TurnSituation(
        @Nullable String home,
        boolean staff,
        boolean withStaff,
        @Nullable String asked,
        @Nullable List<Question> questions,
        @Nullable List<Ticket> tickets,
        @Nullable Emergency emergency) {

    /** Two minutes after a report of no particular kind. */
    public static final TurnSituation AFTER_REPORT = new TurnSituation(
            null,
            false,
            false,
            null,
            null,
            List.of(new Ticket("1", "other", null, null, "2m", null, null, false, 0, null)),
            null);

    /** The situation of a first message. */
    public static final TurnSituation NONE = new TurnSituation(null, false, false, null, null, null, null);

    /**
     * An open question.
     *
     * @param type a slot's type, {@code join}, {@code confirmation} or {@code multiple-choice}
     * @param script the script that has asked; null for a confirmation or a feature
     * @param subject the kind of confirmation, or the title of a feature's question
     */
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    public record Question(
            String type,
            @Nullable String script,
            @Nullable String opening,
            boolean optional,
            @Nullable String subject,
            @Nullable List<String> options) {}

    /**
     * A ticket. It is the sender's own and dispatched unless it says otherwise.
     *
     * @param told the age of the last message about it, such as 2m or 3d
     * @param survey whether a rating is awaited
     * @param rating the rating just given; 0 if there is none
     * @param visit the stage of agreeing on a visit, which is tomorrow at 15:00; null if no time was named
     */
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    public record Ticket(
            String ref,
            String script,
            @Nullable String words,
            @Nullable String place,
            String told,
            @Nullable String status,
            @Nullable String relation,
            boolean survey,
            int rating,
            @Nullable String visit) {}

    /** An open emergency. */
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    public record Emergency(String kind, String ticket, boolean calledOff) {}

    /** Returns a reader for the sender's messages. */
    public MessageReader reader(MessageReader anonymous) {
        HomeAddress address = anonymous.understanding().place(orEmpty(home), anonymous.directory()).places().stream()
                .findFirst()
                .map(place -> new HomeAddress(place, place.fullName(), anonymous.directory()))
                .orElse(null);
        return new MessageReader(anonymous.understanding(), anonymous.directory(), address, anonymous.now());
    }

    /** Returns the situation that the interpreter sees. */
    public Situation toSituation(Scripts scripts, NotificationTexts texts, MessageReader reader) {
        List<KnownTicket> known = orEmpty(tickets).stream()
                .map(ticket -> known(ticket, scripts, reader))
                .toList();
        Emergency open = emergency;
        return new Situation(
                scripts,
                texts,
                new Situation.Sender(staff, withStaff),
                ConversationState.EMPTY,
                orEmpty(questions).stream()
                        .map(question -> open(question, known))
                        .toList(),
                known,
                open == null
                        ? null
                        : known.stream()
                                .filter(ticket -> ticket.number().equals(open.ticket()))
                                .findFirst()
                                .map(ticket -> new Situation.Emergency(open.kind(), ticket, open.calledOff()))
                                .orElse(null),
                orEmpty(asked),
                null);
    }

    private static KnownTicket known(Ticket ticket, Scripts scripts, MessageReader reader) {
        Duration age = DurationStyle.SIMPLE.parse(ticket.told());
        PlaceMatch place = reader.words(orEmpty(ticket.place()), "", null).place();
        return new KnownTicket(
                ticket.ref(),
                ticket.script(),
                scripts.named(ticket.script()).map(Script::title).orElse(""),
                orEmpty(ticket.words()),
                place.isOne() ? place.one().name() : orEmpty(ticket.place()),
                place.isOne() && !place.one().value().isEmpty()
                        ? new PlaceId(Long.parseLong(place.one().value()))
                        : null,
                KnownTicket.Relation.valueOf(
                        Objects.requireNonNullElse(ticket.relation(), "own").toUpperCase(Locale.ROOT)),
                KnownTicket.Status.valueOf(Objects.requireNonNullElse(ticket.status(), "dispatched")
                        .toUpperCase(Locale.ROOT)),
                age,
                age,
                ticket.survey() ? age : null,
                ticket.rating() > 0 && age.toHours() < 1,
                false,
                0,
                ticket.visit() == null
                        ? KnownTicket.Visit.NONE
                        : new KnownTicket.Visit(
                                KnownTicket.Visit.Stage.valueOf(ticket.visit().toUpperCase(Locale.ROOT)),
                                reader.now().toLocalDate().plusDays(1).atTime(15, 0)),
                ticket.script().equals("emergency"),
                ticket.script().equals("emergency")
                        ? Triage.of(orEmpty(ticket.words()), new TextAnalyses())
                        : Triage.NONE,
                false,
                false,
                false,
                ticket.survey() ? KnownTicket.LastWord.OURS : KnownTicket.LastWord.THEIRS,
                false);
    }

    private static OpenQuestion open(Question question, List<KnownTicket> tickets) {
        String script = question.script();
        if (script != null) {
            SlotType slot = switch (question.type()) {
                case "place" -> SlotType.place(false);
                case "join" -> SlotType.joins();
                case "number" -> SlotType.number(0, Integer.MAX_VALUE, "");
                case "time" -> SlotType.time("any");
                case "choice" ->
                    new ChoiceSlot(orEmpty(question.options()).stream()
                            .collect(Collectors.toMap(
                                    option -> option,
                                    option -> new ChoiceSlot.Option(option, List.of()),
                                    (one, same) -> one,
                                    LinkedHashMap::new)));
                default -> SlotType.plain(question.type());
            };
            String opening = orEmpty(question.opening());
            return new OpenQuestion.OfDialog(
                    script,
                    slot.label(),
                    slot,
                    new SlotType.ParseContext(0, List.of(), Answer.NOTHING, question.optional()),
                    opening,
                    slot instanceof TextSlot && !opening.isEmpty(),
                    Duration.ZERO);
        }
        if (question.type().equals("confirmation")) {
            return new OpenQuestion.OfConfirmation(new Confirmation(
                    Coded.find(Confirmation.Kind.class, question.subject()).orElse(Confirmation.Kind.WITHDRAW),
                    tickets.stream().limit(1).map(KnownTicket::number).toList(),
                    "",
                    0,
                    ""));
        }
        List<String> captions = orEmpty(question.options());
        ChatQuestion asked = new ChatQuestion(
                "",
                0,
                Coded.find(ChatQuestion.Type.class, question.type()).orElse(ChatQuestion.Type.SINGLE_CHOICE),
                IntStream.range(0, captions.size())
                        .mapToObj(i -> ChatQuestion.Option.of(i + 1L, captions.get(i)))
                        .toList(),
                orEmpty(question.subject()),
                false,
                null);
        return new OpenQuestion.OfFeature(asked, OpenQuestion.Recency.ADJACENT, Duration.ZERO);
    }

    private static String orEmpty(@Nullable String text) {
        return Objects.requireNonNullElse(text, "");
    }

    private static <T> List<T> orEmpty(@Nullable List<T> list) {
        return Objects.requireNonNullElse(list, List.of());
    }
}
