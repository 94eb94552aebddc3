package org.bandeng.sandbox.web;

import java.util.List;
import org.bandeng.ticket.TicketNumber;

/**
 * A message that the simulator offers to send with a tap.
 *
 * @param gloss what a Chinese text means in English; empty if the text is English
 */
record Sentence(String id, String text, String gloss) {

    static final Sentence MY_JOBS = new Sentence("jobs", "我的任务", "My jobs");

    private static final Sentence VOTE = new Sentence("vote", "投票", "Show the open polls");
    private static final Sentence FIRST_OPTION = new Sentence("option", "1", "Vote for the first option");

    static final List<Sentence> ENGLISH = List.of(
            new Sentence("report-en", "The light in building 3, unit 2 is broken", ""),
            new Sentence("status-en", "Any news?", ""));

    /** It is offered last, because further sentences go to staff and not to the bot. */
    static final Sentence PERSON = new Sentence("person-en", "I want to talk to a person", "");

    static final List<Sentence> OF_RESIDENT = List.of(
            new Sentence("report", "3号楼2单元楼道灯坏了", "The stairwell lamp is broken"),
            new Sentence("home", "我住3号楼2单元501", "I live in building 3, unit 2, flat 501"),
            new Sentence("question", "居住证怎么办", "How do I get a residence permit?"),
            new Sentence("propose", "我提议把空花廊改成充电桩", "I propose chargers in the empty arcade"),
            VOTE,
            FIRST_OPTION);

    static final List<Sentence> OF_NEIGHBOUR = List.of(
            new Sentence("report", "3号楼2单元的楼道灯不亮了", "The same stairwell lamp is out"),
            new Sentence("join", "是的", "Yes, keep me informed too"),
            new Sentence("home", "我住3号楼2单元302", "I live in building 3, unit 2, flat 302"),
            VOTE,
            FIRST_OPTION);

    /** The commands name the job, because the bot would otherwise ask in Chinese which one is meant. */
    static List<Sentence> ofRepairer(TicketNumber job, boolean english) {
        String note = english ? "已经修好了 (repaired and tested)" : "已经修好了，试过没问题";
        return List.of(
                MY_JOBS,
                new Sentence("accept", "接单 " + job, "Accept the job"),
                new Sentence("done", "办结 " + job + " " + note, "Done: repaired and tested"));
    }
}
