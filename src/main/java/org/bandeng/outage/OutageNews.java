package org.bandeng.outage;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.data.Coded;

/** What a resident can be told of an outage. The index {@code message_outage} lists the names of their notices. */
public enum OutageNews implements Coded {
    ANNOUNCED,
    CHANGED,
    REMINDER,
    RESTORED,
    CANCELLED,
    OVER,
    /** The area has changed, and the resident's home is no longer in it. */
    EXCLUDED,
    /** The resident has given an address outside the area. */
    ELSEWHERE,
    /** Stands for any news that would promise the supply while another outage keeps it off. */
    CONTINUES;

    static final List<String> NOTICES =
            Stream.of(values()).map(OutageNews::notice).toList();

    /** Returns the name of its text in {@code notices-outage.yaml}. */
    public String notice() {
        return "outage-" + code();
    }

    /** Returns whether it says that the outage holds. */
    boolean confirms() {
        return this == ANNOUNCED || this == CHANGED || this == REMINDER;
    }

    static OutageNews of(String notice) {
        return values()[NOTICES.indexOf(notice)];
    }
}
