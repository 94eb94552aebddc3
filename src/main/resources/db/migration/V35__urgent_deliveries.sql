alter table delivery add column urgent boolean not null default false;
comment on column delivery.urgent is 'It concerns danger: it waits behind no other message, and is repeated if it may not have arrived';

-- The relay looks for urgent messages without reading a backlog of ordinary ones.
create index delivery_urgent on delivery (due_at) where status = 'pending' and urgent;
