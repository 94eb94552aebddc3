package org.bandeng.community;

/** The database id of a branch, grid or micro-grid. */
public record GridId(long value) {}
