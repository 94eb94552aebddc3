alter table ticket add column gist text not null default '';
comment on column ticket.gist is 'What staff have written as its gist; empty: it is picked from the summary';

alter table resident
    add column passed_on boolean not null default false,
    add column done_until bigint not null default 0;
comment on column resident.passed_on is 'While with_staff_since is set: the bot only passed words on, and nothing else calls for a person';
comment on column resident.done_until is 'The id of the last message when staff marked the conversation as done';
