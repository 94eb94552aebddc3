alter table flat_confirmation add column name_hash text not null default '';
comment on column flat_confirmation.name_hash is 'Which occupant the resident is. An import gives occupants new ids, so this is a keyed hash of the name';

alter table flat_occupant add column keys bigint[];
comment on column flat_occupant.keys is 'Keyed hashes of the name, numbers, plates and bays. The program fills in missing ones when it starts';
create index flat_occupant_by_key on flat_occupant using gin (keys);

create table move_request (
    id          bigint generated always as identity primary key,
    ticket_id   bigint      not null references ticket,
    reporter_id bigint      not null references resident,
    plate       text        not null,
    staff_id    bigint      not null references staff,
    state       text        not null check (state in ('sending', 'sent', 'unreached', 'called')),
    at          timestamptz not null,
    unique (ticket_id, plate)
);
comment on table move_request is 'The latest request to move a car. It does not name the owner, and is deleted after a day';

create index message_move_request on message ((facts ->> 'number')) where notice = 'move-car';
