alter table delivery
    add column urgent boolean not null default false,
    add column unasked boolean not null default false,
    add column expires_at timestamptz,
    add column numbered boolean not null default false;
comment on column delivery.urgent is 'It concerns danger: it waits behind no other message, and is repeated if it may not have arrived';
comment on column delivery.unasked is 'An invitation or general news: it uses no template message and may wait for the next contact';
comment on column delivery.expires_at is 'If it is still held then, it is out of date and no longer sent';
comment on column delivery.numbered is 'The account cannot send menus, so the choices went out as numbered lines';

update delivery d set unasked = true, expires_at = m.created_at + interval '30 days'
from message m
where m.id = d.message_id and d.status in ('pending', 'held')
  and m.notice in ('activity-invitation', 'activity-slots', 'duty-invitation', 'poll-single', 'poll-multiple', 'topic-meeting');

-- The relay finds urgent and personal messages without reading a backlog of invitations.
create index delivery_urgent on delivery (due_at) where status = 'pending' and urgent;
drop index delivery_due;
create index delivery_due on delivery (unasked, due_at) where status = 'pending';

-- The notices are those of Invitations.NOTICES.
create index message_invitation on message ((facts ->> 'number'))
    where notice in ('activity-invitation', 'activity-slots', 'duty-invitation', 'poll-single', 'poll-multiple', 'topic-meeting');

alter table template_consent add column refused_at timestamptz;
comment on column template_consent.refused_at is 'WeChat does not report that a refusal ended, so an old one is tried again';
