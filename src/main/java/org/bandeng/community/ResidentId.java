package org.bandeng.community;

/** The database id of a resident. */
public record ResidentId(long value) {}
