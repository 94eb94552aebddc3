-- The start of the day on which a colleague is back from leave. A time in the past means nothing.
alter table staff add column away_until timestamptz;
