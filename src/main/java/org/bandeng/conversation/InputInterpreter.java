package org.bandeng.conversation;

import java.time.LocalDateTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lombok.With;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Position;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.CorrectionParser;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.TimeMatch;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.FollowUpIntent;
import org.bandeng.nlu.Intent;
import org.bandeng.nlu.Prediction;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.nlu.time.TimeReading;
import org.bandeng.text.Markup;
import org.jspecify.annotations.Nullable;

/**
 * Converts a resident's text to dialog input.
 *
 * @param home the resident's address; null if unknown
 * @param now the time in the community's zone
 * @param opinion the fallback classifier's result
 * @param reported whether the resident has an earlier report that the text could refer to
 */
public record InputInterpreter(
        DialogRelease release,
        PlaceDirectory directory,
        @Nullable HomeAddress home,
        LocalDateTime now,
        FallbackClassifier.Opinion opinion,
        @With boolean reported) {

    /** The possible intents of a resident who has reported nothing. */
    private static final Set<Intent> INTENTS_BEFORE_REPORT =
            EnumSet.of(Intent.REPORT, Intent.QUESTION, Intent.PERSON, Intent.ADDRESS, Intent.THANKS, Intent.CHATTER);

    /** The possible intents of a resident during their first report. */
    private static final Set<Intent> INTENTS_WHILE_REPORTING =
            EnumSet.complementOf(EnumSet.of(Intent.PROGRESS, Intent.UNDONE));

    /** Intents that rarely accompany an emergency. */
    private static final Set<Intent> CALM =
            EnumSet.of(Intent.DONE, Intent.CORRECT, Intent.ADDRESS, Intent.PROGRESS, Intent.ADD);

    private static final Pattern TICKET = Pattern.compile("(?:编号|工单号?|单号)[:：\\s]*[0-9]{2,9}号?");

    /** Matches references to an earlier report, such as 我上礼拜报的那个事. */
    private static final Pattern REPORTED = Pattern.compile("(?:报|登记|反映|投诉)(?:的|过|了)|单子|工单|办完");

    private static final Pattern ADDRESS =
            Pattern.compile("[0-9一二三四五六七八九十]{1,3}(?:号楼|栋|幢)(?: ?[0-9一二三四五六七八九十]{1,2}单元)?(?:[0-9]{3,4})?");

    private static final Pattern ROOM =
            Pattern.compile("(?:(?<!不)是|改[成为]|错了[，,\\s]?)([0-9]{1,2}0[1-9])室?(?=不是|[啊呀]|[^\\p{L}\\p{N}]|$)");

    private static final double PROBABLE = 0.5;
    private static final double SURE = 0.9;
    private static final int SHORTEST_DETAIL = 4;

    /** The probability assigned to a fallback result. It is trusted, but less than a clear local result. */
    private static final double FALLBACK_PROBABILITY = 0.7;

    private static final double CLEAR_ALARM = 0.65;

    /** Creates an interpreter without a fallback result. */
    public InputInterpreter(
            DialogRelease release, PlaceDirectory directory, @Nullable HomeAddress home, LocalDateTime now) {
        this(release, directory, home, now, FallbackClassifier.Opinion.NONE, true);
    }

    /** Predicts the intent of a text among those possible in this situation. */
    public Prediction<Intent> intent(String text, boolean inDialog) {
        Set<Intent> possible =
                reported ? EnumSet.allOf(Intent.class) : inDialog ? INTENTS_WHILE_REPORTING : INTENTS_BEFORE_REPORT;
        // A ticket number says nothing about the intent.
        String rest = TICKET.matcher(text).replaceAll("");
        Prediction<Intent> own = release.understanding().intent(rest.isBlank() ? text : rest, possible);
        if (!reported && !inDialog) {
            Prediction<Intent> any = release.understanding().intent(text, EnumSet.allOf(Intent.class));
            // The resident reported it elsewhere, for example by phone, or repeats 算了.
            boolean fits =
                    any.kind() == Intent.PROGRESS && REPORTED.matcher(text).find() && !namesProblem(text)
                            || any.kind() == Intent.CANCEL
                                    && !release.soundsLikeReport(text)
                                    && !AnswerPatterns.describesProblem(text);
            if (fits && any.probability() >= SURE) {
                return any;
            }
        }
        return opinion.intent() != null && own.probability() < PROBABLE && possible.contains(opinion.intent())
                ? new Prediction<>(opinion.intent(), FALLBACK_PROBABILITY)
                : own;
    }

    /** 上周报的路灯怎么还没修 needs a ticket if the resident has none. */
    private boolean namesProblem(String text) {
        return release.scripts().ticketScripts().stream()
                .filter(Script::asksForPlace)
                .flatMap(script -> script.head().about().stream())
                .anyMatch(text::contains);
    }

    /**
     * Interprets a text in the current state of a conversation.
     *
     * @param tapped the id of the tapped answer; empty if the text was typed
     */
    public Input.Words interpret(String said, String tapped, ConversationState dialogState) {
        Input.Words interpreted = asWords(said, tapped, dialogState);
        boolean danger = !interpreted.analysis().alarm().isEmpty()
                || dialogState.stack().stream()
                        .anyMatch(state -> state.answers().containsKey("alarm"));
        // In an emergency, 3号楼 is enough to open the ticket at once. The responder will find the unit.
        return danger
                ? new Input.Words(
                        interpreted.text(),
                        interpreted.tapped(),
                        interpreted
                                .analysis()
                                .withPlace(interpreted.analysis().place().outdoors()))
                : interpreted;
    }

    private Input.Words asWords(String said, String tapped, ConversationState dialogState) {
        String text = Markup.strip(said);
        Optional<String> right = CorrectionParser.parse(text).filter(rest -> !rest.isBlank());
        String opened = DialogEngine.vagueOpening(release.scripts(), dialogState);
        if (!opened.isEmpty() && release.scripts().startedBy(text).isEmpty() && !AnswerPatterns.isRefusal(text)) {
            return new Input.Words(text, tapped, analyzeWithOpening(opened, text));
        }
        Analysis analysis = release.understanding()
                .understand(right.orElse(text), directory, contextPlace(dialogState, right.isPresent()), now);
        if (right.isPresent()) {
            // The text outside the correction may describe an emergency.
            Analysis whole = release.understanding().understand(text, directory, null, now);
            analysis = analysis.withAlarm(whole.alarm(), whole.alarmProbability());
        }
        if (analysis.alarm().isEmpty() && analysis.requests().size() > 1) {
            return interpretRequests(text, tapped, dialogState, analysis);
        }
        MessageAnalysis reading =
                keepInOpenReport(text, toMessageAnalysis(text, analysis, dialogState.top() != null), dialogState);
        // The correction may not be about the place, so search the whole text for it.
        boolean elsewhere = right.isPresent() && !reading.place().named() && dialogState.top() == null;
        return new Input.Words(
                text,
                tapped,
                elsewhere
                        ? reading.withPlace(
                                HomeAddress.match(text, release.understanding().place(text, directory), home))
                        : reading);
    }

    /** Keeps a detail with the report that is being taken, although it names another subject: C区电梯口那里, after a puddle. */
    private MessageAnalysis keepInOpenReport(String text, MessageAnalysis reading, ConversationState dialogState) {
        DialogFrame top = dialogState.top();
        if (top == null || top.opening().text().isEmpty()) {
            return reading;
        }
        return release.scripts()
                .named(top.dialog())
                .filter(open -> isReport(open.name()) && !open.head().interrupts())
                .filter(open -> isReport(reading.script())
                        ? !(text.contains("也")
                                        && AnswerPatterns.describesProblem(text)
                                        && release.soundsLikeReport(text))
                                && !new SubjectChangeDetector(release)
                                        .isAnotherProblem(text, top.opening().text(), open.title())
                        : reading.script().isEmpty() ? isUnclassifiedDetail(text) : isForAssignee(text, reading))
                .map(open -> reading.withScript(open.name()))
                .orElse(reading);
    }

    private boolean isUnclassifiedDetail(String text) {
        Intent kind = intent(text, true).kind();
        return text.length() >= SHORTEST_DETAIL && (kind == Intent.ADD || kind == Intent.REPORT);
    }

    /** 是停水了吗 belongs on the ticket that is being opened. So does a detail that resembles a known question. */
    private boolean isForAssignee(String text, MessageAnalysis reading) {
        FollowUpIntent kind = release.understanding().followUp(text).kind();
        return release.scripts()
                        .named(reading.script())
                        .filter(Script::answersQuestions)
                        .isPresent()
                && (kind != FollowUpIntent.QUESTION
                                && kind != FollowUpIntent.REPORT
                                && release.understanding().findFaqEntry(text).isEmpty()
                        || kind == FollowUpIntent.DETAIL && isUnclassifiedDetail(text));
    }

    private boolean isReport(String script) {
        return release.scripts()
                .named(script)
                .filter(each -> each.opensTicket() && !each.answersQuestions())
                .isPresent();
    }

    /**
     * Analyzes a vague opening with its answer: 灯, then 楼梯拐角那个 不亮了. The answer counts alone if it starts an interrupting
     * script.
     */
    private MessageAnalysis analyzeWithOpening(String opened, String text) {
        MessageAnalysis answer =
                toMessageAnalysis(text, release.understanding().understand(text, directory, null, now), true);
        boolean wantsElse = release.scripts()
                .named(answer.script())
                .filter(script -> script.head().interrupts())
                .isPresent();
        if (wantsElse) {
            return answer;
        }
        String all = opened + " " + text;
        return toMessageAnalysis(all, release.understanding().understand(all, directory, null, now), false);
    }

    /**
     * Interprets a text that corrects a location.
     *
     * @param before the previous location; null if it was not in the directory
     */
    public Input.Words correction(String said, @Nullable Place before) {
        String text = Markup.strip(said);
        Analysis analysis = release.understanding()
                .understand(
                        CorrectionParser.withoutNegatedPart(text),
                        directory,
                        before == null ? null : widenToBuilding(before),
                        now);
        MessageAnalysis messageAnalysis = toMessageAnalysis(text, analysis, false);
        // An apparent second correction may not be one: 看错了那是西门 我刚搬来.
        PlaceMatch place = sameUnit(analysis.place(), before)
                .or(() -> otherRoom(text, before)
                        .filter(room -> analysis.place().places().isEmpty()))
                .orElseGet(() -> messageAnalysis.place().named()
                        ? messageAnalysis.place().outdoors()
                        : HomeAddress.match(release.understanding().place(text, directory))
                                .outdoors());
        return new Input.Words(text, "", messageAnalysis.withPlace(place));
    }

    /** Resolves a place next to an earlier one: after 6号楼3单元, 4单元 is in the same building. */
    public PlaceMatch placeNear(String text, @Nullable Place before) {
        return HomeAddress.match(release.understanding()
                .understand(text, directory, before == null ? null : widenToBuilding(before), now)
                .place());
    }

    /** 写错了，是402 names another flat of the same unit. */
    private static Optional<PlaceMatch> otherRoom(String text, @Nullable Place before) {
        Matcher room = ROOM.matcher(text);
        return before == null || before.kind() != Place.Kind.UNIT || !room.find()
                ? Optional.empty()
                : Optional.of(new PlaceMatch(
                        List.of(new Candidate(
                                String.valueOf(before.id().value()), before.fullName() + room.group(1) + "室")),
                        true,
                        true));
    }

    /** 说错了 是9号楼, after 8号楼3单元, means 9号楼3单元. */
    private Optional<PlaceMatch> sameUnit(PlaceReading reading, @Nullable Place before) {
        if (before == null
                || before.kind() != Place.Kind.UNIT
                || reading.places().size() != 1
                || reading.places().get(0).kind() != Place.Kind.BUILDING) {
            return Optional.empty();
        }
        PlaceId building = reading.places().get(0).id();
        return directory.places().stream()
                .filter(place -> building.equals(place.parent()) && place.name().equals(before.name()))
                .findFirst()
                .map(door -> new PlaceMatch(
                        List.of(new Candidate(String.valueOf(door.id().value()), door.fullName() + reading.detail())),
                        true,
                        true));
    }

    private MessageAnalysis toMessageAnalysis(String text, Analysis analysis, boolean inDialog) {
        TimeReading time = analysis.time();
        Prediction<Intent> intent = intent(text, inDialog);
        boolean calm = inDialog || intent.probability() >= PROBABLE && CALM.contains(intent.kind());
        return new MessageAnalysis(
                place(text, analysis),
                time == null ? null : new TimeMatch(time.value(), time.text(), time.past()),
                new ScriptSelector(release, opinion.category()).select(text, analysis, intent, inDialog),
                // An answer such as 三楼拐角那个 needs a higher probability than a first message to count as an emergency.
                calm && analysis.alarmProbability() < CLEAR_ALARM || asksForHelpText(text)
                        ? ""
                        : release.supportedAlarm(analysis.alarm()),
                List.of());
    }

    private boolean asksForHelpText(String text) {
        return release.scripts()
                .startedBy(text)
                .filter(script -> script.head().events().contains("help"))
                .isPresent();
    }

    /** Resolves the place. Until the office has imported its places, an address is accepted as written. */
    private PlaceMatch place(String text, Analysis analysis) {
        if (directory.places().isEmpty()) {
            Matcher address = ADDRESS.matcher(CorrectionParser.withoutNegatedPart(text));
            if (address.find()) {
                return new PlaceMatch(List.of(new Candidate("", address.group())), true, true);
            }
        }
        return HomeAddress.match(text, analysis.place(), home);
    }

    /**
     * Returns the full text with the analysis of its first request and the other requests attached. Requests that name no place
     * inherit it from the full text.
     */
    private Input.Words interpretRequests(String text, String tapped, ConversationState dialogState, Analysis whole) {
        PlaceMatch place = HomeAddress.match(text, whole.place(), home);
        List<Input.Words> requests = whole.requests().stream()
                .map(each -> interpretRequest(each, dialogState))
                .map(each -> each.analysis().place().named()
                        ? each
                        : new Input.Words(
                                each.text(), each.tapped(), each.analysis().withPlace(place)))
                .toList();
        MessageAnalysis first = requests.get(0).analysis();
        return new Input.Words(text, tapped, first.withFurtherRequests(requests.subList(1, requests.size())));
    }

    private Input.Words interpretRequest(String words, ConversationState dialogState) {
        Analysis analysis = release.understanding().understand(words, directory, contextPlace(dialogState, false), now);
        // The fallback result applies only to the whole message.
        return new Input.Words(
                words,
                "",
                new InputInterpreter(release, directory, home, now, FallbackClassifier.Opinion.NONE, reported)
                        .toMessageAnalysis(words, analysis, false));
    }

    /**
     * Resolves a shared map position to the place in its label, or else to a nearby place.
     *
     * @param position longitude and latitude in degrees, separated by a comma
     */
    public Input.Position position(String label, String position) {
        PlaceReading named =
                release.understanding().understand(label, directory, null, now).place();
        PlaceReading place = named.named()
                ? named
                : Position.parse(position)
                        .map(at -> release.understanding().placeAt(at, directory))
                        .orElse(named);
        return new Input.Position(label, position, HomeAddress.match(place));
    }

    /**
     * Returns the place under discussion, within which the next text is resolved. For a correction it includes the neighbouring
     * units.
     */
    private @Nullable Place contextPlace(ConversationState dialogState, boolean wrong) {
        String id = DialogEngine.contextPlaceId(release.scripts(), dialogState);
        Place place = id.isEmpty()
                ? null
                : directory.place(new PlaceId(Long.parseLong(id))).orElse(null);
        return place == null || !wrong ? place : widenToBuilding(place);
    }

    /** Widens a unit to its building. A resident who named the wrong unit probably means a neighbouring one. */
    private Place widenToBuilding(Place place) {
        return place.kind() != Place.Kind.UNIT || place.parent() == null
                ? place
                : directory.place(place.parent()).orElse(place);
    }
}
