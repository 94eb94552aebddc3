package org.bandeng.interpreter.policy;

import org.bandeng.interpreter.Interpretation;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;

/** The part of {@link CommandPolicy} that uses the places and telephone numbers of a message, whatever wish was guessed. */
record FactRules(Situation situation, Message message, Readings readings) {

    Decision applyTo(Decision decision) {
        boolean exact = readings.best().filter(Interpretation::isExact).isPresent();
        Decision located = exact
                ? decision
                : new ReportPlaceRule(situation, message).applyTo(new PlaceRule(situation, message).applyTo(decision));
        return new PhoneRule(situation, message, readings).applyTo(located);
    }
}
