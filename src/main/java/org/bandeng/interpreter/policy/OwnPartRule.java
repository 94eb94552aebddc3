package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.QuestionReader;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/**
 * A place in an activity or on a duty list, and a volunteer's job, stay a subject until they are over, for messages that name them.
 * Only their features know what they are called, so the words are offered to those before the usual decision.
 */
record OwnPartRule(Turn turn, Situation situation, Clause said, Decision decision) {

    List<Decision> attempts() {
        if (!turn.first()
                || turn.isAsked()
                || turn.withStaff()
                || situation.isInDanger()
                || !(decision instanceof Decision.Execute)
                || decision.has(
                        EmergencyCommand.class, GeneralCommand.AnswerFeature.class, GeneralCommand.RequestPerson.class)
                || said.announcesMatter()
                || !turn.message().alarm().isEmpty()) {
            return List.of();
        }
        boolean volunteers =
                situation.featureQuestions().anyMatch(asked -> asked.question().isAboutVolunteersTask());
        return Stream.concat(
                        Stream.of(GeneralCommand.Feature.OWN_TASK)
                                .filter(any -> volunteers
                                        && !said.hasAddress()
                                        && decision.named().noneMatch(this::isNamed)),
                        Stream.of(GeneralCommand.Feature.OWN_PLACE)
                                .filter(any -> hasNoOtherSubject() && decision.all(this::fitsPlace)))
                .map(this::offered)
                .toList();
    }

    private boolean hasNoOtherSubject() {
        return turn.subject() == null
                || (turn.subject() instanceof Subject.OfFeature about
                        && about.question().isAboutActivity());
    }

    /** 周六楼道灯坏了 names the day of a shift too, so a plain report and a known question keep their course. */
    private boolean fitsPlace(Command command) {
        if (turn.startsReport(command)) {
            return !said.statesFault()
                    && said.today().isEmpty()
                    && (turn.readings().ofReport() < Thresholds.TO_ACT || !turn.starts(command, Script::isConcrete));
        }
        if (FeatureEvidence.asks(command)) {
            return !QuestionReader.isKnown(said) && !QuestionReader.asksAboutOffice(said);
        }
        return command.is(GeneralCommand.Unclear.class, GeneralCommand.Complain.class)
                || (turn.isSmallTalk(command) && !said.has(Cue.THANKS))
                || (command instanceof FollowUpCommand.Comment comment
                        && comment.reply().equals("detail")
                        && !isNamed(comment.ticket()));
    }

    private boolean isNamed(KnownTicket ticket) {
        return turn.namesThingOf(said, ticket) || said.contains(ticket.number());
    }

    /** One organizer may not look for hours, so words that may tell of harm go to all staff too. */
    private Decision offered(String feature) {
        Decision named =
                Decision.of(new GeneralCommand.Feature(feature, GeneralCommand.Feature.Trigger.LEARNED, said.text()));
        return turn.message().mayTellOfHarm() ? named.withLast(GeneralCommand.PassOn.BESIDE_NOTE) : named;
    }
}
