package org.bandeng.community;

/** The database id of a staff member. */
public record StaffId(long value) {}
