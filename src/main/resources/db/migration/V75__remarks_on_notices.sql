alter table message add column subject text;
comment on column message.subject is 'Inbound only: the announcement or activity that the words were about, such as activity:12';
create index message_of_subject on message (subject) where subject is not null;

alter table message add column unread_by bigint;
comment on column message.unread_by is 'The author of the subject, until they have opened the conversation';
create index message_unread on message (unread_by) where unread_by is not null;
