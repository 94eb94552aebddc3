package org.bandeng.conversation;

import java.time.LocalDateTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Position;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.Corrections;
import org.bandeng.dialog.Engine;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.TimeMatch;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.Intent;
import org.bandeng.nlu.Prediction;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.nlu.time.TimeReading;
import org.bandeng.text.Markup;
import org.jspecify.annotations.Nullable;

/**
 * Reads residents' words for the dialogs.
 *
 * @param home where the resident lives; null: not known
 * @param now in the community's zone
 * @param opinion what somebody outside takes them for
 * @param reported whether the resident has reported anything yet; if not, nothing that they say is about that
 */
public record InputInterpreter(
        DialogRelease release,
        PlaceDirectory directory,
        @Nullable HomeAddress home,
        LocalDateTime now,
        FallbackClassifier.Opinion opinion,
        boolean reported) {

    /** What somebody can want who has reported nothing. */
    private static final Set<Intent> AT_FIRST =
            EnumSet.of(Intent.REPORT, Intent.QUESTION, Intent.PERSON, Intent.ADDRESS, Intent.THANKS, Intent.CHATTER);

    /** What somebody can want besides who is just reporting something. */
    private static final Set<Intent> WHILE_REPORTING = EnumSet.complementOf(EnumSet.of(Intent.PROGRESS, Intent.UNDONE));

    /** Whoever says this seldom cries for help by it. */
    private static final Set<Intent> CALM =
            EnumSet.of(Intent.DONE, Intent.CORRECT, Intent.ADDRESS, Intent.PROGRESS, Intent.ADD);

    private static final Pattern TICKET = Pattern.compile("(?:编号|工单号?|单号)[:：\\s]*[0-9]{2,9}号?");

    /** 我上礼拜报的那个事. */
    private static final Pattern REPORTED = Pattern.compile("(?:报|登记|反映|投诉)(?:的|过|了)|单子|工单|办完");

    private static final Pattern ADDRESS =
            Pattern.compile("[0-9一二三四五六七八九十]{1,3}(?:号楼|栋|幢)(?: ?[0-9一二三四五六七八九十]{1,2}单元)?(?:[0-9]{3,4})?");

    private static final double PROBABLE = 0.5;
    private static final double SURE = 0.9;

    /** Who was asked outside is believed, but not as much as words that are clear. */
    private static final double AS_SAID_OUTSIDE = 0.7;

    private static final double CLEAR_ALARM = 0.65;

    /** Nobody outside was asked. */
    public InputInterpreter(
            DialogRelease release, PlaceDirectory directory, @Nullable HomeAddress home, LocalDateTime now) {
        this(release, directory, home, now, FallbackClassifier.Opinion.NONE, true);
    }

    /** The same, in the light of whether the resident has reported anything yet. */
    InputInterpreter with(boolean hasReported) {
        return new InputInterpreter(release, directory, home, now, opinion, hasReported);
    }

    /** What the resident wants with words, as far as that can be. */
    public Prediction<Intent> intent(String text, boolean inDialog) {
        Set<Intent> possible = reported ? EnumSet.allOf(Intent.class) : inDialog ? WHILE_REPORTING : AT_FIRST;
        // Which ticket is meant says nothing of what is wanted.
        String rest = TICKET.matcher(text).replaceAll("");
        Prediction<Intent> own = release.understanding().intent(rest.isBlank() ? text : rest, possible);
        if (!reported && !inDialog) {
            Prediction<Intent> any = release.understanding().intent(text, EnumSet.allOf(Intent.class));
            // They reported it elsewhere, by telephone for one, or they say 算了 once more.
            boolean fits =
                    any.kind() == Intent.PROGRESS && REPORTED.matcher(text).find()
                            || any.kind() == Intent.CANCEL
                                    && !release.soundsLikeMatter(text)
                                    && !AnswerPatterns.namesTrouble(text);
            if (fits && any.probability() >= SURE) {
                return any;
            }
        }
        return opinion.intent() != null && own.probability() < PROBABLE && possible.contains(opinion.intent())
                ? new Prediction<>(opinion.intent(), AS_SAID_OUTSIDE)
                : own;
    }

    /**
     * Reads words said at some point of a conversation.
     *
     * @param tapped the id of the tapped answer; empty: typed
     */
    public Input.Words interpret(String said, String tapped, ConversationState talk) {
        Input.Words interpreted = asWords(said, tapped, talk);
        boolean danger = !interpreted.reading().alarm().isEmpty()
                || talk.stack().stream().anyMatch(state -> state.answers().containsKey("alarm"));
        // Whoever comes to help finds the door; 3号楼 must stand in the ticket at once.
        return danger
                ? new Input.Words(
                        interpreted.text(),
                        interpreted.tapped(),
                        interpreted.reading().at(interpreted.reading().place().outdoors()))
                : interpreted;
    }

    private Input.Words asWords(String said, String tapped, ConversationState talk) {
        String text = Markup.removed(said);
        Optional<String> right = Corrections.in(text).filter(rest -> !rest.isBlank());
        String opened = Engine.openedVaguely(release.scripts(), talk);
        if (!opened.isEmpty() && release.scripts().startedBy(text).isEmpty()) {
            return new Input.Words(text, tapped, together(opened, text));
        }
        Analysis analysis =
                release.understanding().understand(right.orElse(text), directory, inMind(talk, right.isPresent()), now);
        if (right.isPresent()) {
            // A danger may stand in what was not put right.
            Analysis whole = release.understanding().understand(text, directory, null, now);
            analysis = analysis.with(whole.alarm(), whole.alarmProbability());
        }
        if (analysis.alarm().isEmpty() && analysis.requests().size() > 1) {
            return several(text, tapped, talk, analysis);
        }
        MessageAnalysis reading = reading(text, analysis, talk.top() != null);
        // What is put right may not be where it is.
        boolean elsewhere = right.isPresent() && !reading.place().named() && talk.top() == null;
        return new Input.Words(
                text,
                tapped,
                elsewhere
                        ? reading.at(
                                HomeAddress.match(text, release.understanding().place(text, directory), home))
                        : reading);
    }

    /** 灯 and then 楼梯拐角那个 不亮了: what they are about is clear only together; what they want, from the answer. */
    private MessageAnalysis together(String opened, String text) {
        MessageAnalysis answer = reading(text, release.understanding().understand(text, directory, null, now), true);
        boolean wantsElse = release.scripts()
                .named(answer.matter())
                .filter(script -> script.head().interrupts())
                .isPresent();
        if (wantsElse) {
            return answer;
        }
        String all = opened + " " + text;
        return reading(all, release.understanding().understand(all, directory, null, now), false);
    }

    /**
     * Reads words that put right where something is.
     *
     * @param before where it was said to be; null: nowhere in the directory
     */
    public Input.Words correction(String said, @Nullable Place before) {
        String text = Markup.removed(said);
        Analysis analysis = release.understanding()
                .understand(Corrections.affirmed(text), directory, before == null ? null : besides(before), now);
        MessageAnalysis messageAnalysis = reading(text, analysis, false);
        // 看错了那是西门 我刚搬来: what sounds like a second correction may be none.
        PlaceMatch place = sameDoor(analysis.place(), before)
                .orElseGet(() -> messageAnalysis.place().named()
                        ? messageAnalysis.place().outdoors()
                        : HomeAddress.match(release.understanding().place(text, directory))
                                .outdoors());
        return new Input.Words(text, "", messageAnalysis.at(place));
    }

    /** 说错了 是9号楼, after 8号楼3单元, means 9号楼3单元. */
    private Optional<PlaceMatch> sameDoor(PlaceReading reading, @Nullable Place before) {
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

    private MessageAnalysis reading(String text, Analysis analysis, boolean inDialog) {
        TimeReading time = analysis.time();
        Prediction<Intent> intent = intent(text, inDialog);
        boolean calm = inDialog || intent.probability() >= PROBABLE && CALM.contains(intent.kind());
        return new MessageAnalysis(
                place(text, analysis),
                time == null ? null : new TimeMatch(time.value(), time.text(), time.past()),
                new ScriptChoice(release, opinion.matter()).of(text, analysis, intent, inDialog),
                // 三楼拐角那个 must be clearer than a first message.
                calm && analysis.alarmProbability() < CLEAR_ALARM || asksForHelpText(text)
                        ? ""
                        : release.advisedFor(analysis.alarm()),
                List.of());
    }

    private boolean asksForHelpText(String text) {
        return release.scripts()
                .startedBy(text)
                .filter(script -> script.head().events().contains("help"))
                .isPresent();
    }

    /** Before an office has imported its places, an address counts as it was said. */
    private PlaceMatch place(String text, Analysis analysis) {
        if (directory.places().isEmpty()) {
            Matcher address = ADDRESS.matcher(Corrections.affirmed(text));
            if (address.find()) {
                return new PlaceMatch(List.of(new Candidate("", address.group())), true, true);
            }
        }
        return HomeAddress.match(text, analysis.place(), home);
    }

    /** The first of several requests, under all the words, with the others beside it; a place told of one is that of all. */
    private Input.Words several(String text, String tapped, ConversationState talk, Analysis whole) {
        PlaceMatch place = HomeAddress.match(text, whole.place(), home);
        List<Input.Words> requests = whole.requests().stream()
                .map(each -> one(each, talk))
                .map(each -> each.reading().place().named()
                        ? each
                        : new Input.Words(
                                each.text(), each.tapped(), each.reading().at(place)))
                .toList();
        MessageAnalysis first = requests.get(0).reading();
        return new Input.Words(text, tapped, first.and(requests.subList(1, requests.size())));
    }

    private Input.Words one(String words, ConversationState talk) {
        Analysis analysis = release.understanding().understand(words, directory, inMind(talk, false), now);
        // Nobody outside was asked about a part.
        return new Input.Words(
                words,
                "",
                new InputInterpreter(release, directory, home, now, FallbackClassifier.Opinion.NONE, reported)
                        .reading(words, analysis, false));
    }

    /**
     * A position shared from the map: the place that its label names, else the one that is near.
     *
     * @param position longitude and latitude in degrees, with a comma between
     */
    public Input.Position position(String label, String position) {
        PlaceReading named =
                release.understanding().understand(label, directory, null, now).place();
        PlaceReading place = named.named()
                ? named
                : Position.parse(position)
                        .map(at -> release.understanding().at(at, directory))
                        .orElse(named);
        return new Input.Position(label, position, HomeAddress.match(place));
    }

    /** The place that the conversation speaks of: what is said next may be a part of it; if it is wrong, it is a neighbour of it. */
    private @Nullable Place inMind(ConversationState talk, boolean wrong) {
        String id = Engine.placeInMind(release.scripts(), talk);
        Place place = id.isEmpty()
                ? null
                : directory.place(new PlaceId(Long.parseLong(id))).orElse(null);
        return place == null || !wrong ? place : besides(place);
    }

    /** Whoever named the wrong door probably means one beside it. */
    private Place besides(Place place) {
        return place.kind() != Place.Kind.UNIT || place.parent() == null
                ? place
                : directory.place(place.parent()).orElse(place);
    }
}
