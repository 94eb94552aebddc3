alter table topic_entry
    add column consent text not null default 'none' check (consent in ('none', 'asked', 'refused'));
comment on column topic_entry.consent is 'Of a statement: whether the mediator has asked to show it, or its author has refused. With a yes it becomes an offer';
