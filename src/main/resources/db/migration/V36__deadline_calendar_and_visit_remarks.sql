create table deadline_calendar (
    only_row   boolean primary key default true check (only_row),
    content    text    not null,
    previous   text,
    last_event bigint  not null default 0
);
comment on table deadline_calendar is 'The text of calendar.yaml that the running deadlines were calculated with';
comment on column deadline_calendar.previous is 'The text before, until every deadline has been moved';
comment on column deadline_calendar.last_event is 'The last ticket event whose deadlines were calculated with the previous text';
insert into deadline_calendar (content)
select content from dialog_version where file = 'calendar.yaml' order by id desc limit 1;

create table visit_remark (
    id       bigint generated always as identity primary key,
    visit_id bigint      not null references visit on delete cascade,
    staff_id bigint      not null references staff,
    sealed   bytea       not null,
    at       timestamptz not null
);
comment on column visit_remark.sealed is 'What the colleague said about the recipient, encrypted';
create index visit_remark_of_visit on visit_remark (visit_id);
