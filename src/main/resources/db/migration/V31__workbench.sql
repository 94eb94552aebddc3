-- A ticket that was late once stays late, although each escalation gives it a new deadline.
alter table ticket add column late_since timestamptz;
comment on column ticket.late_since is 'The first deadline that it missed. It is written with the next change; first_missed() also knows the time before';
update ticket t set late_since = missed.due_at from (
    select b.ticket_id, min(b.due_at) as due_at from ticket_event b join ticket_event e on e.ticket_id = b.ticket_id and e.version = b.version + 1
    where b.status in ('opened', 'dispatched', 'accepted', 'in_progress') and b.due_at <= e.at group by b.ticket_id) missed
where t.id = missed.ticket_id;
create function first_missed(t ticket, at timestamptz) returns timestamptz language sql immutable as $$
    select coalesce(t.late_since, case when t.open and t.status <> 'waiting' and t.due_at <= at then t.due_at end)
$$;

-- Each part of the queue reads its first rows from an index.
create index ticket_late on ticket (late_since) where open and late_since is not null;
create index ticket_due_soon on ticket (due_at) where open and remind_at is null;
create index ticket_urgent on ticket (opened_at) where open and urgent;
create index ticket_newest on ticket (opened_at desc) where open;
create index ticket_of_assignee on ticket (assignee_id) where open;
create index dialog_turn_put_by on dialog_turn (at) where ending = 'put-by';
create index message_of_staff on message (resident_id, id) where author = 'staff';

alter table resident add column phone_hash text;
comment on column resident.phone_hash is 'A keyed hash of the digits, by which the search finds an encrypted number';
create index resident_by_phone on resident (phone_hash) where phone_hash is not null;

create table resident_note (
    id          bigint generated always as identity primary key,
    resident_id bigint      not null references resident,
    staff_id    bigint      not null references staff,
    content     text        not null,
    unread_by   bigint[]    not null,
    at          timestamptz not null
);
comment on table resident_note is 'Private notes of the staff that belong to no ticket';
comment on column resident_note.unread_by is 'Mentioned colleagues who have not opened the conversation since';
create index resident_note_of_resident on resident_note (resident_id);
create index resident_note_unread on resident_note (id) where unread_by <> '{}';

create table robot_alert (
    alert   text primary key,
    next_at timestamptz not null
);
comment on table robot_alert is 'When the group robot may announce an alert again';

insert into canned_answer (title, content)
select * from (values ('收到，我去核实', '收到了，我去核实，有消息就告诉您。'), ('请发张照片', '方便拍一张照片发过来吗？'), ('请留个电话', '方便留一个电话吗？我们好联系您。')) first_ones
where not exists (select 1 from canned_answer);

-- Erasure finds what volunteers and contractors were told of a ticket.
create index message_sealed_ticket on message ((facts ->> 'ticket.number')) where kind = 'sealed';
