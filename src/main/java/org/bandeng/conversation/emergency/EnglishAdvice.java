package org.bandeng.conversation.emergency;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.nlu.danger.Hazard;

/** The advice in English: the number, the safety of the scene, and then one step of first aid. */
public final class EnglishAdvice {

    private static final String AMBULANCE = "120";

    private EnglishAdvice() {}

    /** Returns the advice for hazards, of which the leading one comes first. Without any, the danger is unclear. */
    public static String of(NotificationTexts notices, List<Hazard> hazards) {
        Optional<Hazard> injury = hazards.stream()
                .filter(Hazard::isMedical)
                .min(Comparator.comparing(each -> each != Hazard.CARDIAC_ARREST));
        // Once somebody is hurt, the ambulance comes before a search or the helpline.
        List<Hazard> scenes = hazards.stream()
                .filter(each ->
                        !each.isMedical() && (injury.isEmpty() || (each != Hazard.MISSING && !each.isSelfHarm())))
                .toList();
        if (scenes.isEmpty()) {
            String aid = CardAdvice.englishLine(
                    notices, injury.orElse(Hazard.GENERAL).code());
            return hazards.contains(Hazard.SELF_HARM)
                    ? aid + " " + notices.render("english-helpline", Map.of("phone", CardAdvice.helpline(notices)))
                    : aid;
        }
        return atScene(notices, scenes, injury);
    }

    private static String atScene(NotificationTexts notices, List<Hazard> scenes, Optional<Hazard> injury) {
        Hazard leading = scenes.get(0);
        String line = CardAdvice.englishLine(notices, leading.code());
        Optional<String> second = scenes.stream()
                .filter(each -> !each.kind().equals(leading.kind()) && each != Hazard.FLOOD)
                .min(Comparator.comparing(each -> each != Hazard.VIOLENCE))
                .map(each -> CardAdvice.englishLine(notices, each.code()));
        String advice = second.map(other -> line + "\n" + other).orElse(line);
        if (injury.isEmpty()) {
            return advice;
        }
        if (!advice.contains(AMBULANCE)) {
            advice += " " + notices.render("english-ambulance", Map.of());
        }
        // Nobody is sent past an attacker, and two dangers leave no room for first aid.
        return leading == Hazard.VIOLENCE || second.isPresent()
                ? advice
                : advice + "\n"
                        + notices.render(
                                notices.inEnglish("first-aid-" + injury.get().code(), "english-first-aid-wound"),
                                Map.of());
    }
}
