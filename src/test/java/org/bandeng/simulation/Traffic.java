package org.bandeng.simulation;

import java.util.List;
import java.util.Map;

/**
 * The messages of one step.
 *
 * @param written what the program has put into the outbox, or given as a reply
 * @param arrived what each phone has received
 * @param late the texts of earlier steps that have gone out only now
 * @param waiting what has not been delivered yet
 */
record Traffic(
        List<SentMessage> written,
        Map<Person, List<Arrival>> arrived,
        List<SentMessage> late,
        List<SentMessage> waiting) {}
