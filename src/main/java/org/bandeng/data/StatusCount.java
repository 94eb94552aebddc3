package org.bandeng.data;

/** The number of rows that have a status. */
public record StatusCount(String status, long count) {}
