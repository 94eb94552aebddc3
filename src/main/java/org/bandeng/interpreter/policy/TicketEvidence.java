package org.bandeng.interpreter.policy;

import org.bandeng.dialog.Input;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.NewMatter;
import org.bandeng.interpreter.clause.Problems;
import org.bandeng.interpreter.command.Verb;

/** Tells whether words stay with a ticket or an unfinished report. Only evidence of a {@link NewMatter} lets them leave. */
record TicketEvidence(Turn turn, Situation situation, Clause said, Subject subject) {

    boolean stays(Input.Words request) {
        double probability = turn.readings().ofReport();
        Clause words = said.read(request);
        NewMatter evidence = new NewMatter(words, request, probability);
        if (subject instanceof Subject.OfReport report) {
            OpenQuestion.OfDialog asked = report.asked();
            // The place that the bot has asked for is no other place.
            String place = NewMatter.placeIn(
                    asked.isForPlace() && !words.statesFault()
                            ? request
                            : said.read(asked.opening()).words());
            boolean answers = asked.isForPlace() && !words.announcesMatter() && !words.isShort();
            return (answers && !place.isEmpty() && place.equals(NewMatter.placeIn(request)))
                    || !evidence.leaves(new NewMatter.Earlier(asked.script(), asked.opening(), place, report.ours()));
        }
        return staysWith(((Subject.OfTicket) subject).ticket(), evidence);
    }

    private boolean staysWith(KnownTicket ticket, NewMatter evidence) {
        double probability = evidence.probability();
        String category = evidence.report().script();
        // Nobody comes for a note on a finished job, and an enquiry sends nobody.
        boolean unattended = !ticket.isOpen() || ticket.isEnquiry(situation.scripts());
        return !(unattended
                        && probability >= Thresholds.SURE
                        && !ticket.script().equals(category))
                && !(ticket.isFinished() && probability >= Thresholds.LIKELY)
                && (!evidence.leaves(
                                new NewMatter.Earlier(ticket.script(), ticket.words(), ticket.place(), subject.ours()))
                        || isPartOfSameFault(evidence.words(), category, ticket));
    }

    /** 也 also adds a part of the same thing: 防火门关不上, then 闭门器也掉了. The pieces count as their joined text would. */
    private boolean isPartOfSameFault(Clause words, String category, KnownTicket ticket) {
        Clause report = said.read(ticket.words());
        return isOwnOpenTalk()
                && ticket.status() == KnownTicket.Status.DISPATCHED
                && words.has(Cue.TOO)
                && !words.announcesMatter()
                && !words.hasAddress()
                && situation.isScript(category, script -> Problems.shareSubject(report, words, script))
                && Problems.areOne(report.and(words));
    }

    /** The FAQ's script answers without an enquiry, and lets the next question go on with this one. */
    boolean staysAsQuestion(Input.Words question) {
        // Nobody would answer on a finished ticket, and hours after our message a sure question is a new one.
        boolean apart = subject instanceof Subject.OfTicket about
                && (!about.ticket().isOpen()
                        || (about.ours()
                                && !about.ticket().isToldWithin(Subject.GAP)
                                && turn.readings().probabilityOf(Verb.ASK) >= Thresholds.SURE));
        return !apart
                && !said.announcesMatter()
                && situation.asked().isEmpty()
                && !said.read(question).hasFaqEntry();
    }

    boolean isOwnOpenTalk() {
        return subject instanceof Subject.OfTicket about
                && !about.ours()
                && about.ticket().isOpen();
    }
}
