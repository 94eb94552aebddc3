-- Pushes go out long after the conversation's state has expired, so the language is kept with the resident.
alter table resident add column writes_english boolean not null default false;
