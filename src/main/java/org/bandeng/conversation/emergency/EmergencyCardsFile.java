package org.bandeng.conversation.emergency;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bandeng.dialog.Variable;
import org.bandeng.nlu.danger.Hazard;
import org.bandeng.publishing.FeatureFile;
import org.bandeng.publishing.ShippedDialogs;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.YamlFile;
import org.bandeng.yaml.YamlMap;

/** Reads {@code emergency-cards.yaml}. A card or topic that an office's file lacks comes from the shipped one. */
public final class EmergencyCardsFile implements FeatureFile<EmergencyCards> {

    private static final String NAME = "emergency-cards.yaml";

    /** Leaves room for a question and a line of state in a reply of 100 characters. */
    private static final int LONGEST_LINE = 50;

    /** A first reply may hold three such texts, and WeChat takes about 680 characters. */
    private static final int LONGEST_ADVICE = 150;

    private static final List<String> CARD_KEYS = List.of(
            "name",
            "call",
            "bystander",
            "patient",
            "standing",
            "reminder",
            "afterwards",
            "scene",
            "first-aid",
            "lowered-by",
            "advice",
            "source");

    private static final EmergencyCards SHIPPED = contentOf(
            new YamlFile(NAME).read(ShippedDialogs.text(NAME)).orElseThrow(),
            new EmergencyCards(Map.of(), Map.of(), Map.of()));

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Class<EmergencyCards> type() {
        return EmergencyCards.class;
    }

    @Override
    public EmergencyCards defaultValue() {
        return SHIPPED;
    }

    @Override
    public EmergencyCards read(String name, String text, Set<String> categories, List<Problem> problems) {
        YamlFile file = new YamlFile(name);
        EmergencyCards cards =
                file.read(text).map(top -> contentOf(top, SHIPPED)).orElse(SHIPPED);
        problems.addAll(file.problems());
        return cards;
    }

    private static EmergencyCards contentOf(YamlMap top, EmergencyCards defaults) {
        top.allowOnly(List.of("cards", "first-aid", "advice"));
        Map<Hazard, EmergencyCard> cards = new TreeMap<>(defaults.cards());
        top.map("cards").ifPresent(all -> {
            all.allowOnly(Stream.of(Hazard.values()).map(Hazard::code).toList());
            for (Hazard hazard : Hazard.values()) {
                all.map(hazard.code()).ifPresent(card -> cards.put(hazard, card(card)));
            }
        });
        return new EmergencyCards(
                cards, topics(top, "first-aid", defaults.firstAid()), topics(top, "advice", defaults.advice()));
    }

    private static EmergencyCard card(YamlMap map) {
        map.allowOnly(CARD_KEYS);
        String bystander = text(map, "bystander", LONGEST_ADVICE);
        EmergencyCard card = new EmergencyCard(
                map.text("name"),
                map.text("call"),
                bystander,
                map.has("patient") ? text(map, "patient", LONGEST_ADVICE) : bystander,
                text(map, "standing", LONGEST_LINE),
                map.has("reminder") ? text(map, "reminder", LONGEST_LINE) : "",
                text(map, "afterwards", LONGEST_LINE),
                map.has("scene") ? text(map, "scene", LONGEST_LINE) : "",
                !map.has("first-aid") || map.flag("first-aid"),
                map.oneOf("lowered-by", List.of("reporter", "staff")).equals(Optional.of("staff")),
                topics(map, "advice", Map.of()),
                map.text("source"));
        if (!card.standing().contains(card.call())) {
            map.problemAt("standing", "the standing line must name the number to call; add %s".formatted(card.call()));
        }
        return card;
    }

    private static Map<String, String> topics(YamlMap parent, String key, Map<String, String> defaults) {
        Map<String, String> texts = new LinkedHashMap<>(defaults);
        parent.map(key).ifPresent(map -> {
            List<String> needs = Variable.of("need").orElseThrow().values();
            map.allowOnly(
                    Stream.concat(needs.stream(), WordTopics.UNLEARNED.stream()).toList());
            map.names()
                    .forEach(topic -> texts.put(
                            topic, map.textAllowingEmpty(topic).isEmpty() ? "" : text(map, topic, LONGEST_ADVICE)));
        });
        return texts;
    }

    private static String text(YamlMap map, String key, int longest) {
        String text = map.text(key);
        if (text.length() > longest) {
            map.problemAt(
                    key,
                    "the advice for \"%s\" has %d characters; shorten it to %d".formatted(key, text.length(), longest));
        }
        if (!text.isEmpty() && !CardText.isWellFormed(text)) {
            map.problemAt(
                    key,
                    "\"%s\" needs advice outside 【】, a 】 after each 【, and no other blank than {phone}".formatted(key));
        }
        return text;
    }
}
