-- Statistics count a resolution, a missed deadline and a survey in the period in which each happened.
create index ticket_resolved_at on ticket (resolved_at) where resolved_at is not null;
create index ticket_late_since on ticket (late_since) where late_since is not null;
create index survey_asked_at on survey (asked_at);
