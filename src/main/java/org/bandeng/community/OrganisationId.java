package org.bandeng.community;

/** The database id of an organisation. */
public record OrganisationId(long value) {}
