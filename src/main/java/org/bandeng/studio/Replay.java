package org.bandeng.studio;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.conversation.history.DialogHistory;
import org.bandeng.conversation.state.DialogJson;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Variables;
import org.bandeng.interpreter.HomeAddress;
import org.bandeng.publishing.DialogRelease;
import org.jspecify.annotations.Nullable;

/**
 * Replays recorded conversations against the published dialogs and a draft, and compares the results. Both runs use the
 * recorded messages, times and action results.
 */
public final class Replay {

    /** Matches three or more digits: phone, room, ID and ticket numbers. A reviewer of a script needs none of them. */
    private static final Pattern NUMBER = Pattern.compile("[0-9０-９](?:[ -]?[0-9０-９]){2,}+");

    private static final Pattern NAME = Pattern.compile("(我叫|我姓|姓名|联系人)[是:：]?\\s*\\p{IsHan}{1,4}");

    private final DialogRelease present;
    private final DialogRelease draft;
    private final PlaceDirectory directory;

    public Replay(DialogRelease present, DialogRelease draft, PlaceDirectory directory) {
        this.present = present;
        this.draft = draft;
        this.directory = directory;
    }

    /** One turn with the published replies ({@code now}) and the draft's ({@code then}). Personal data is masked. */
    record Line(String said, String now, String then, boolean differs) {
        static Line of(String said, String now, String then) {
            return new Line(anonymize(said), anonymize(now), anonymize(then), !now.equals(then));
        }
    }

    /** A conversation that would go differently. */
    record Difference(List<Line> lines) {}

    /**
     * The result of a replay.
     *
     * @param conversations the number of conversations replayed
     * @param differences the conversations that differ, latest first
     */
    public record Outcome(int conversations, List<Difference> differences) {}

    /**
     * Replays the turns against both releases.
     *
     * @param turns the recorded turns, grouped by resident and in order
     */
    public Outcome run(List<DialogHistory.Turn> turns) {
        List<Difference> differences = new ArrayList<>();
        List<List<DialogHistory.Turn>> conversations = conversations(turns);
        for (List<DialogHistory.Turn> conversation : conversations) {
            List<Line> lines;
            try {
                lines = play(conversation);
            } catch (IllegalStateException broken) {
                lines = List.of(new Line("", "", String.valueOf(broken.getMessage()), true));
            }
            if (lines.stream().anyMatch(Line::differs)) {
                differences.add(new Difference(lines));
            }
        }
        return new Outcome(conversations.size(), differences);
    }

    private static List<List<DialogHistory.Turn>> conversations(List<DialogHistory.Turn> turns) {
        Map<String, List<DialogHistory.Turn>> conversations = new LinkedHashMap<>();
        int number = 0;
        for (DialogHistory.Turn turn : turns) {
            number += turn.first() ? 1 : 0;
            conversations
                    .computeIfAbsent(turn.resident() + "/" + number, key -> new ArrayList<>())
                    .add(turn);
        }
        // Skip conversations that began before the period: a replay cannot start in the middle.
        return conversations.values().stream()
                .filter(each -> each.get(0).first())
                .toList();
    }

    private List<Line> play(List<DialogHistory.Turn> conversation) {
        Player now = new Player(present);
        Player then = new Player(draft);
        List<Line> lines = new ArrayList<>();
        for (DialogHistory.Turn turn : conversation) {
            lines.add(Line.of(describeInput(turn.played()), now.play(turn), then.play(turn)));
        }
        return lines;
    }

    private static String describeInput(DialogJson.TurnInput turn) {
        if (!turn.message().isEmpty()) {
            return turn.message();
        }
        Input input = turn.inputs().get(0);
        if (input instanceof Input.Words words) {
            return words.text();
        }
        if (input instanceof Input.Event event) {
            return event.words().text().isBlank()
                    ? "（" + event.name() + "）"
                    : event.words().text();
        }
        if (input instanceof Input.Silence silence) {
            return silence.last() ? "（一直没回）" : "（半小时没回）";
        }
        return input instanceof Input.Picture ? "（照片）" : "（位置）";
    }

    /** Masks names and numbers that could identify the resident. */
    static String anonymize(String text) {
        return NAME.matcher(NUMBER.matcher(text).replaceAll("***")).replaceAll("$1***");
    }

    private final class Player {

        private final DialogRelease release;
        private @Nullable OfflineConversation conversation;

        Player(DialogRelease release) {
            this.release = release;
        }

        /**
         * Replays a turn and returns its replies, opened tickets and handovers as text. A text is interpreted again, unless it was
         * about a ticket, which a replay does not know.
         */
        String play(DialogHistory.Turn turn) {
            Map<String, List<Input.Outcome>> outcomes = outcomes(turn);
            List<String> told = new ArrayList<>();
            Variables variables = turn.played().facts();
            OfflineConversation.Surroundings around = new OfflineConversation.Surroundings(
                    LocalDateTime.parse(variables.values().get("now")),
                    home(variables),
                    List.of(),
                    false,
                    action -> {
                        describe(action).ifPresent(told::add);
                        return outcome(action, outcomes);
                    },
                    result -> told.addAll(result.replies()));
            if (conversation == null) {
                conversation = new OfflineConversation(
                        release, directory, variables.values().getOrDefault("community.name", ""));
            }
            Input first = turn.played().inputs().get(0);
            Input.Words words = first instanceof Input.Command command
                    ? command.words()
                    : first instanceof Input.Words said ? said : null;
            if (words == null) {
                conversation.handle(first, around);
            } else {
                conversation.say(describeInput(turn.played()), words.tapped(), around);
            }
            return String.join("\n", told);
        }
    }

    private static Optional<String> describe(DialogAction action) {
        if (action instanceof DialogAction.OpenTicket open) {
            return Optional.of(
                    "［工单 %s：%s］".formatted(open.category(), open.summary().strip()));
        }
        return action instanceof DialogAction.HandOver ? Optional.of("［转人工］") : Optional.empty();
    }

    private @Nullable HomeAddress home(Variables variables) {
        return variables.home() == null
                ? null
                : HomeAddress.at(new PlaceId(Long.parseLong(variables.home().value())), "", directory)
                        .orElse(null);
    }

    private static Map<String, List<Input.Outcome>> outcomes(DialogHistory.Turn turn) {
        Map<String, List<Input.Outcome>> outcomes = new HashMap<>();
        List<Input> inputs = turn.played().inputs().stream()
                .filter(Input.Outcome.class::isInstance)
                .toList();
        for (int i = 0; i < turn.actions().size() && i < inputs.size(); i++) {
            if (inputs.get(i) instanceof Input.Outcome outcome) {
                outcomes.computeIfAbsent(turn.actions().get(i), key -> new ArrayList<>())
                        .add(outcome);
            }
        }
        return outcomes;
    }

    /** Returns the recorded result of the action, or a default if none was recorded. */
    private static Input.Outcome outcome(DialogAction action, Map<String, List<Input.Outcome>> outcomes) {
        List<Input.Outcome> real = outcomes.getOrDefault(action.getClass().getSimpleName(), List.of());
        if (!real.isEmpty()) {
            return real.remove(0);
        }
        return Input.Outcome.of(
                action instanceof DialogAction.OpenTicket
                        ? Map.of(
                                "ticket.number",
                                SimulatedTickets.NUMBER,
                                "ticket.office",
                                "社区服务中心",
                                "ticket.due",
                                "明天12:00")
                        : Map.of());
    }
}
