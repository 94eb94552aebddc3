package org.bandeng.interpreter.reading;

import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.nlu.time.VisitTimeReader;

/**
 * Keeps the talk about a visit going while staff have the conversation. The repairer does not read that conversation, so an answer
 * to his time would never reach him.
 */
public record VisitBesideStaff(Situation situation, Message message) {

    /** Returns the situation in which to interpret the message: without the staff if it is about a time that has been named. */
    public Situation toInterpretIn() {
        if (!situation.sender().withStaff()
                || situation.reported().stream()
                        .noneMatch(ticket -> ticket.visit().hasTime())) {
            return situation;
        }
        Situation alone = situation.withSender(situation.sender().withWithStaff(false));
        String text = message.text();
        if (new ScheduleBuilder(alone, message).exact().isPresent() || answersWithTime()) {
            return alone;
        }
        // After a clerk's message, a bare yes or no answers the clerk.
        boolean aboutVisit = !YesNo.isYes(text)
                && !YesNo.isNo(text)
                && LearnedInterpreter.shipped().read(alone, message).stream()
                        .limit(1)
                        .flatMap(best -> best.labels().stream())
                        .anyMatch(ScheduleBuilder::isAboutVisit);
        return aboutVisit ? alone : situation;
    }

    private boolean answersWithTime() {
        return situation.reported().stream()
                .filter(ticket -> ticket.visit().awaitsSender())
                .anyMatch(ticket -> VisitTimeReader.read(
                                message.reader().now(),
                                message.text(),
                                ticket.visit().start())
                        .isPresent());
    }
}
