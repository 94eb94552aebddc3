package org.bandeng.conversation.emergency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.interpreter.ForcedReadings.RELEASE;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.nlu.danger.AdviceTopics;
import org.bandeng.nlu.danger.CardEvidence;
import org.bandeng.nlu.danger.Hazard;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.nlu.danger.Triage.Casualty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The first advice has the number, the safety of the scene and the one step that matters most, in about 120 characters. */
class CardAdviceTest {

    /** The scene and the first step are never cut, so together they may take a little more than 120. */
    private static final int LONGEST = 135;

    /** An English word says about as much as two Chinese characters. */
    private static final int MOST_WORDS = 65;

    @ParameterizedTest
    @EnumSource
    void aCardAloneIsShort(Hazard hazard) {
        for (Casualty casualty : Casualty.values()) {
            assertThat(advice(List.of(hazard), casualty, "")).hasSizeLessThanOrEqualTo(120);
        }
    }

    @ParameterizedTest
    @EnumSource
    void everyCombinationOfCardsIsShort(Hazard leading) {
        for (List<Hazard> hazards : combinations(leading)) {
            for (Casualty casualty : casualtiesOf(hazards)) {
                assertThat(advice(hazards, casualty, ""))
                        .as("%s", hazards)
                        .hasSizeLessThanOrEqualTo(LONGEST)
                        .containsAnyOf("110", "119", "120");
            }
            assertThat(EnglishAdvice.of(RELEASE.notices(), hazards).split("\\s"))
                    .hasSizeLessThanOrEqualTo(MOST_WORDS);
        }
    }

    @ParameterizedTest
    @EnumSource
    void everyTopicKeepsTheAdviceShort(Hazard hazard) {
        for (List<String> examples : AdviceTopics.examples().values()) {
            for (Casualty casualty : Casualty.values()) {
                assertThat(advice(List.of(hazard), casualty, examples.get(0))).hasSizeLessThanOrEqualTo(LONGEST);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BURN, 流水冲, cool the burn",
        "WOUND, 按住伤口, press firmly",
        "CARDIAC_ARREST, 按压胸口, push hard",
        "CHOKING, 拍背, shoulder blades",
        "POISONING, 别催吐, vomiting",
        "MATERNAL_BLEEDING, 侧躺, left side"
    })
    void theStepFollowsTheSceneThatAllowsIt(Hazard injury, String step, String inEnglish) {
        EmergencyCards.of(RELEASE).cards().forEach((scene, card) -> {
            String advice = advice(List.of(scene, injury), Casualty.OTHER, "");
            String english = EnglishAdvice.of(RELEASE.notices(), List.of(scene, injury));
            if (!card.firstAid()) {
                assertThat(advice + english).contains(card.scene()).doesNotContain(step, inEnglish);
            } else if (!card.scene().isEmpty()) {
                assertThat(advice).containsSubsequence("120", card.scene(), step);
                assertThat(english).containsSubsequence("120", inEnglish);
            }
        });
    }

    /** Returns up to three hazards. Of the dangers at the scene, only a burst pipe can follow an injury or despair. */
    private static List<List<Hazard>> combinations(Hazard leading) {
        List<Hazard> others = Stream.of(Hazard.values())
                .filter(each -> each != Hazard.GENERAL)
                .filter(each -> isScene(leading) || !isScene(each) || each == Hazard.FLOOD)
                .toList();
        return others.stream()
                .flatMap(second -> others.stream()
                        .map(third ->
                                Stream.of(leading, second, third).distinct().toList()))
                .filter(all -> leading != Hazard.GENERAL)
                .toList();
    }

    /** An injury always has a casualty. */
    private static List<Casualty> casualtiesOf(List<Hazard> hazards) {
        return hazards.stream().anyMatch(Hazard::isMedical)
                ? List.of(Casualty.WRITER, Casualty.OTHER)
                : List.of(Casualty.values());
    }

    private static boolean isScene(Hazard hazard) {
        return hazard == Hazard.LIFT
                || !EmergencyCards.of(RELEASE).card(hazard).scene().isEmpty();
    }

    private static String advice(List<Hazard> hazards, Casualty casualty, String words) {
        Set<CardEvidence> evidence = CardEvidence.in(words);
        Triage triage = new Triage(hazards, casualty, false, false, evidence, List.of());
        return String.join(
                "",
                CardAdvice.of(RELEASE, CardAdvice.Line.FIRST_ADVICE, Triage.NONE, triage, words)
                        .lines());
    }
}
