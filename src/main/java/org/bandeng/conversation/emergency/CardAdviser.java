package org.bandeng.conversation.emergency;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bandeng.conversation.emergency.CardAdvice.Line;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.nlu.danger.AdviceTopics;
import org.bandeng.nlu.danger.CardEvidence;
import org.bandeng.nlu.danger.Hazard;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.publishing.DialogRelease;

/** Chooses the cards' texts for one message. */
final class CardAdviser {

    private static final String AMBULANCE = "120";
    private static final String BLEEDING = "bleeding";

    /** The topics that a card's first advice answers. */
    private static final Map<String, Hazard> CARD_OF_TOPIC = Map.of(
            "no-breathing", Hazard.CARDIAC_ARREST,
            "choking", Hazard.CHOKING,
            "burn", Hazard.BURN,
            "poisoning", Hazard.POISONING,
            "sudden-illness", Hazard.ILLNESS);

    /** Beside these topics, the first advice would lead down a smoky stairwell or into a flooded garage, or keep somebody in fumes. */
    private static final Map<Hazard, String> OVERRULING = Map.of(
            Hazard.FIRE,
            "trapped",
            Hazard.FLOOD,
            "garage",
            Hazard.ILLNESS,
            "chemical",
            Hazard.GAS,
            "chemical",
            Hazard.POISONING,
            "chemical");

    /** The kinds of danger from which a locked door does not protect. */
    private static final Set<String> TO_FLEE = Set.of("fire", "gas");

    /** Somebody on a ledge must not read that cushions will be laid out, or that the door will be forced. */
    private static final Set<String> FOR_ONLOOKERS = Set.of("child-at-window", "jumper", "locked-door");

    private static final Set<String> ON_VALVES = Set.of("find-valve", WordTopics.HEATING_PIPE);

    private final EmergencyCards cards;
    private final NotificationTexts notices;
    private final Triage before;
    private final Triage now;
    private final String words;
    private final String topic;
    private final List<String> byWords;

    private record Step(Urgency urgency, String text) {}

    CardAdviser(DialogRelease release, Triage before, Triage now, String words) {
        this.cards = EmergencyCards.of(release);
        this.notices = release.notices();
        this.before = before;
        this.now = now;
        this.words = words;
        this.byWords = WordTopics.of(now, before.hazards().isEmpty() ? now.evidence() : CardEvidence.in(words));
        this.topic = words.isBlank() ? "" : fitted(AdviceTopics.of(now, words));
    }

    /** The valve at the water meter does not stop a radiator, and somebody in a fit must not have their chest pressed. */
    private String fitted(String learned) {
        if (learned.equals("find-valve") && WordTopics.of(now, now.evidence()).contains(WordTopics.HEATING_PIPE)) {
            return WordTopics.HEATING_PIPE;
        }
        return learned.equals(WordTopics.UNCONSCIOUS) && byWords.contains(WordTopics.SEIZURE)
                ? WordTopics.SEIZURE
                : learned;
    }

    CardAdvice advise(Line line) {
        List<String> further = further(line);
        boolean first = line == Line.FIRST_ADVICE || !before.hazards().containsAll(now.hazards());
        List<String> texts = worded(
                line,
                first && (!further.isEmpty() || now.hazards().size() > 1)
                        ? limited(line, further)
                        : Stream.concat(Stream.of(opening(line)), further.stream())
                                .toList());
        return new CardAdvice(
                texts.get(0),
                texts.subList(1, texts.size()),
                line == Line.STANDING ? new CardText(CardAdvice.helpline(notices), true).add(reminder()) : "",
                topic.isEmpty() ? withoutTopic(line) : "",
                !allowsFirstAid() && further.contains(behindScene("")));
    }

    /** Returns the texts that add to the opening, the most vital first: the scene, the person, and last property. */
    private List<String> further(Line line) {
        List<Hazard> added = otherHazards()
                .filter(hazard -> !before.hazards().contains(hazard))
                .toList();
        List<String> topics = Stream.concat(Stream.of(topic), byWords.stream())
                .filter(each -> !each.equals(WordTopics.UNCONSCIOUS) || !hasBetterStep())
                .filter(each -> now.casualty() == Triage.Casualty.NONE
                        || line != Line.FIRST_ADVICE
                        || !ON_VALVES.contains(each))
                .toList();
        Stream<Step> steps = Stream.of(
                        added.stream().map(hazard -> new Step(Urgency.of(hazard), onHazard(hazard))),
                        topics.stream().map(each -> new Step(urgencyOf(each), onTopic(each, this::behindScene))),
                        Stream.of(new Step(Urgency.SCENE, keepAway()), new Step(Urgency.OTHER, secondLine(line))))
                .flatMap(some -> some);
        return steps.sorted(Comparator.comparing(Step::urgency))
                .map(Step::text)
                .filter(each -> worded(line, List.of(opening(line), each)).size() > 1)
                .distinct()
                .toList();
    }

    /** The advice on life support has its own compressions, and somebody in a lift with a tight chest needs their medicine first. */
    private boolean hasBetterStep() {
        return topic.equals("life-support")
                || (topic.equals("sudden-illness") && !now.hazard().isMedical());
    }

    private Urgency urgencyOf(String name) {
        Hazard hazard = CARD_OF_TOPIC.get(name);
        return hazard != null ? Urgency.of(hazard) : Urgency.of(name, cards);
    }

    /** To make room, a card for an injury loses its last sentences, and any other gives way to its standing line. */
    private List<String> limited(Line line, List<String> further) {
        AdviceLimit limit = new AdviceLimit(
                behindScene(""), texts -> String.join("", worded(line, texts)).length());
        String opening = opening(line);
        if (line != Line.FIRST_ADVICE) {
            return limit.fit(List.of(opening), further);
        }
        if (!now.hazard().isMedical()) {
            return limit.fitOrElse(opening, cards.card(now.hazard()).standing(), further);
        }
        // Abdominal thrusts must not make way for advice on meeting the ambulance.
        boolean vital = Urgency.of(now.hazard()).compareTo(Urgency.FIRST_AID) < 0
                && urgencyOf(topic) == Urgency.OTHER
                && now.hazards().size() == 1
                && byWords.isEmpty();
        boolean chokes = now.hazard() == Hazard.CHOKING
                && scenes().findAny().isEmpty()
                && urgencyOf(topic).compareTo(Urgency.of(Hazard.CHOKING)) >= 0;
        return vital || chokes ? limit.fitBeside(opening, further) : limit.fit(limit.cuts(opening), further);
    }

    /** Words an opening and its further texts, and leaves out those that add nothing. */
    private List<String> worded(Line line, List<String> texts) {
        CardText text = new CardText(CardAdvice.helpline(notices), now.called());
        String opening =
                text.add(texts.get(0)) + text.add(escape(line)) + text.add(ambulance(text)) + text.add(helpline(text));
        Stream<String> further = texts.stream()
                .skip(1)
                .map(advice -> now.ambulanceCalled() ? CardText.withoutCallTo(AMBULANCE, advice) : advice)
                .map(text::add)
                .filter(added -> !added.isEmpty());
        return Stream.concat(Stream.of(opening), further).toList();
    }

    /** The first advice for a fire would send somebody out to the man with the knife. */
    private String opening(Line line) {
        EmergencyCard card = cards.card(now.hazard());
        boolean overruled = topic.equals(OVERRULING.get(now.hazard())) || (card.firstAid() && !allowsFirstAid());
        return switch (line) {
            case FIRST_ADVICE -> overruled ? card.standing() : firstAdvice(card);
            case STANDING -> card.standing();
            case AFTERWARDS -> card.afterwards();
        };
    }

    /** An injury leads at a burst pipe, whose warning then stands between the number and the first aid. */
    private String firstAdvice(EmergencyCard card) {
        String advice = card.firstAdvice(now);
        return now.hazard().isMedical() && scenes().findAny().isPresent()
                ? CardText.shortened(advice, 0) + behindScene(advice)
                : advice;
    }

    /** One card says to hide and the other to leave, so the reply must say which comes first. */
    private String escape(Line line) {
        return line != Line.AFTERWARDS
                        && now.hazard() != Hazard.TRAPPED_BY_FIRE
                        && now.hazard() != Hazard.SMOKE_IN_LIFT
                        && now.hazards().contains(Hazard.VIOLENCE)
                        && now.hazards().stream().map(Hazard::kind).anyMatch(TO_FLEE::contains)
                ? notice("emergency-escape")
                : "";
    }

    /** A card names the number for its own danger, but somebody may also be hurt. */
    private String ambulance(CardText text) {
        if (now.casualty() == Triage.Casualty.NONE
                || now.hazard().isMedical()
                || now.hazard().isSelfHarm()
                || text.has(AMBULANCE)) {
            return "";
        }
        if (now.called() || now.ambulanceCalled()) {
            return before.casualty() == Triage.Casualty.NONE ? notice("emergency-ambulance-called") : "";
        }
        return notice("emergency-ambulance");
    }

    private String helpline(CardText text) {
        return now.isSelfHarm() && !text.has(CardAdvice.helpline(notices)) ? notice("helpline-brief") : "";
    }

    /** Returns the hazards that the leading card does not cover. It covers the one that it has sharpened. */
    private Stream<Hazard> otherHazards() {
        // The line for a flood says to take the stairs, which a casualty or somebody in a lift cannot.
        boolean stays = now.hazard().isMedical() || now.hazard() == Hazard.LIFT || now.hazard() == Hazard.SMOKE_IN_LIFT;
        return now.hazards().stream()
                .skip(1)
                .filter(hazard -> !stays || hazard != Hazard.FLOOD)
                .filter(hazard -> hazard.isMedical()
                        || !(hazard.isSelfHarm()
                                || hazard.kind().equals(now.hazard().kind())));
    }

    /** A writer who is hurt goes nowhere, but while hiding must not be told to shout or open the door. */
    private String onHazard(Hazard hazard) {
        EmergencyCard card = cards.card(hazard);
        return hazard.isMedical() && (allowsFirstAid() || !isWriterHurt())
                ? behindScene(card.firstAdvice(now))
                : card.standing();
    }

    /** Warns the writer to keep away from a newly reported casualty if the scene forbids first aid. */
    private String keepAway() {
        boolean newCasualty = now.casualty() == Triage.Casualty.OTHER && before.casualty() != Triage.Casualty.OTHER;
        return newCasualty && !allowsFirstAid() ? behindScene("") : "";
    }

    /** @param guard what the scene makes of first aid */
    private String onTopic(String name, UnaryOperator<String> guard) {
        if (now.isSelfHarm() && isWriterHurt() && FOR_ONLOOKERS.contains(name)) {
            return "";
        }
        String own = cards.card(now.hazard()).advice().get(name);
        if (own != null && (allowsFirstAid() || !cards.firstAid().containsKey(name))) {
            return withoutTourniquet(name, own);
        }
        Hazard hazard = CARD_OF_TOPIC.get(name);
        if (hazard != null) {
            return onHazard(hazard);
        }
        String firstAid = cards.firstAid().get(name);
        if (firstAid == null) {
            return cards.advice().getOrDefault(name, "");
        }
        String steps = withoutTourniquet(name, firstAid);
        return name.equals(BLEEDING) && isWriterHurt() ? steps : guard.apply(steps);
    }

    /** A tourniquet is only for an arm or a leg. In labour, blood runs down unhurt legs. */
    private String withoutTourniquet(String name, String advice) {
        boolean limb =
                now.evidence().contains(CardEvidence.LIMB) && !now.hazards().contains(Hazard.MATERNAL_BLEEDING);
        return name.equals(BLEEDING) && !limb ? CardText.withoutTourniquet(advice) : advice;
    }

    /** The full steps are too long to repeat. */
    private String reminder() {
        Hazard asked = CARD_OF_TOPIC.getOrDefault(topic, now.hazard());
        if (asked != now.hazard()) {
            return onceSafe(cards.card(asked).standing());
        }
        String ofCard = now.casualty() == Triage.Casualty.OTHER && WordTopics.allowsReminder(now)
                ? cards.card(now.hazard()).reminder()
                : "";
        boolean byTopic =
                cards.firstAid().containsKey(topic) || (ofCard.isEmpty() && !CARD_OF_TOPIC.containsKey(topic));
        Stream<String> lasting = WordTopics.of(now, now.evidence()).stream()
                .filter(each -> !each.equals(WordTopics.UNCONSCIOUS))
                .filter(each -> ofCard.isEmpty() || byWords.contains(each) || each.equals(WordTopics.SEIZURE));
        return Stream.concat(Stream.of(topic).filter(each -> byTopic && !each.isEmpty()), lasting)
                .flatMap(each ->
                        CardText.sentences(onTopic(each, this::onceSafe)).limit(1))
                .findFirst()
                .orElse(ofCard);
    }

    /** The short form of {@link #behindScene}. */
    private String onceSafe(String firstAid) {
        if (!allowsFirstAid() || firstAid.isEmpty()) {
            return "";
        }
        return scenes().findAny().isPresent() ? notice("emergency-once-safe") + firstAid : firstAid;
    }

    /** What no card covers is for the rescuers' dispatcher to answer. */
    private String withoutTopic(Line line) {
        if (now.called() && !before.called()) {
            return notice("helpline-called");
        }
        return line == Line.STANDING && !now.hazard().isSelfHarm() && QuestionForms.isQuestion(words)
                ? notice("emergency-unsure")
                : "";
    }

    /** A stroke or an attacker stays in view, although another danger leads. */
    private String secondLine(Line line) {
        return otherHazards()
                .filter(hazard ->
                        before.hazards().contains(hazard) && !now.hazard().isMedical())
                .filter(hazard -> hazard.isMedical()
                        ? allowsFirstAid() || isWriterHurt()
                        : !cards.card(hazard).scene().isEmpty())
                .findFirst()
                .map(cards::card)
                .map(card -> line == Line.AFTERWARDS ? card.afterwards() : card.standing())
                .orElse("");
    }

    /** The safety of the scene outranks first aid, also if another card leads. */
    private String behindScene(String firstAid) {
        return scenes().min(Comparator.comparing(EmergencyCard::firstAid))
                .map(card -> card.firstAid() ? card.scene() + firstAid : card.scene())
                .orElse(firstAid);
    }

    private Stream<EmergencyCard> scenes() {
        return now.hazards().stream()
                .map(cards::card)
                .filter(card -> !card.scene().isEmpty());
    }

    private boolean allowsFirstAid() {
        return scenes().allMatch(EmergencyCard::firstAid);
    }

    private boolean isWriterHurt() {
        return now.casualty() == Triage.Casualty.WRITER;
    }

    private String notice(String name) {
        return notices.render(name, Map.of("phone", CardAdvice.helpline(notices)));
    }
}
