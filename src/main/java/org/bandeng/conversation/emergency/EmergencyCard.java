package org.bandeng.conversation.emergency;

import java.util.Map;
import org.bandeng.nlu.danger.Triage;

/**
 * What the bot says about one danger. The texts have the marks of {@link CardText}.
 *
 * @param call the number to call
 * @param standing the line that opens every later reply
 * @param reminder what a casualty's helper must keep doing, said after the standing line; may be empty
 * @param scene what must hold before anybody goes to a casualty; empty if the scene is no danger
 * @param firstAid whether first aid may follow that warning
 * @param staffOnly whether only staff lower the alarm, even if nobody is hurt
 * @param advice by topic, in place of the common advice; an empty text withholds it
 */
public record EmergencyCard(
        String name,
        String call,
        String bystander,
        String patient,
        String standing,
        String reminder,
        String afterwards,
        String scene,
        boolean firstAid,
        boolean staffOnly,
        Map<String, String> advice,
        String source) {

    String firstAdvice(Triage triage) {
        return triage.casualty() == Triage.Casualty.WRITER ? patient : bystander;
    }
}
