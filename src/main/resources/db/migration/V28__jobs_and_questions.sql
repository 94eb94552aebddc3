-- What features share: scheduled jobs, questions in the chat, broadcasts with their text, and tickets with an agreed day.

create table job (
    name       text not null,
    subject_id bigint not null,
    due_at     timestamptz not null,
    primary key (name, subject_id)
);
create index job_due on job (due_at);

create function places_within(area bigint) returns setof bigint language sql stable rows 50 as $$
    with recursive inside as (
        select id from place where id = area union all select p.id from place p join inside i on p.parent_id = i.id)
    select id from inside
$$;

alter table message add column question jsonb, add column question_until timestamptz;
comment on column message.question is 'What this notification, or the reply to this message, asks; null once it is answered';
create index message_question on message (resident_id, question_until) where question_until is not null;

alter table delivery add column reserve int not null default 0;
comment on column delivery.reserve is 'How many customer-service messages it must leave for more urgent ones';

-- A broadcast that still waits has no text yet, and the texts that it would get no longer exist.
drop table broadcast;
create table broadcast (
    id           bigint generated always as identity primary key,
    place_id     bigint references place,
    first_ids    bigint[] not null,
    notification jsonb not null,
    last_id      bigint not null default 0,
    again_at     timestamptz not null default '-infinity'
);
comment on table broadcast is 'Notifications for all who live at a place that have not reached everybody yet';
comment on column broadcast.first_ids is 'Residents who are notified before the others';

alter table ticket add column planned_for timestamptz;
comment on column ticket.planned_for is 'The agreed time of planned work; it is not escalated before';
