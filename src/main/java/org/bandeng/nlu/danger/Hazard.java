package org.bandeng.nlu.danger;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A danger that has an emergency card. It is finer than the detector's kinds, because the right advice differs. */
public enum Hazard {
    /** The kind of danger is unclear. */
    GENERAL("help"),
    FIRE("fire"),
    PAN_FIRE("fire"),
    TRAPPED_BY_FIRE("fire"),
    BATTERY("fire"),
    GAS("gas"),
    CARBON_MONOXIDE("gas"),
    LIVE_WIRE("electric"),
    WELL("manhole"),
    DROWNING("drowning"),
    FLOOD("water"),
    COLLAPSE("collapse"),
    LIFT("lift"),
    /** Somebody is shut in a lift beside smoke, fire or gas. */
    SMOKE_IN_LIFT("fire"),
    VIOLENCE("crime"),
    MISSING("missing"),
    /** The writer sees somebody who may fall or jump. */
    HEIGHT("help"),
    ILLNESS("injury"),
    WOUND("injury"),
    /** A woman bleeds before, during or after a birth. */
    MATERNAL_BLEEDING("injury"),
    BURN("injury"),
    CHOKING("injury"),
    POISONING("injury"),
    CARDIAC_ARREST("injury"),
    SELF_HARM("suicide"),
    SELF_HARM_MEANS("suicide"),
    SELF_HARM_WOUND("suicide");

    private final String kind;

    Hazard(String kind) {
        this.kind = kind;
    }

    /** Returns the first constant of a detector's kind; empty for a bare cry for help. */
    static Optional<Hazard> usualFor(String kind) {
        return Stream.of(values())
                .filter(each -> each.kind.equals(kind))
                .findFirst()
                .filter(each -> each != GENERAL);
    }

    /** Returns the detector's kind, which scripts read as {@code alarm}. */
    public String kind() {
        return kind;
    }

    /** Returns the card's key, such as {@code live-wire}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean isSelfHarm() {
        return kind.equals("suicide");
    }

    /** Returns whether its advice is for somebody at a casualty's side. */
    public boolean isMedical() {
        return kind.equals("injury") || this == SELF_HARM_WOUND;
    }
}
