create table ticket_price (
    ticket_id     bigint primary key references ticket on delete cascade,
    quote_fen     bigint check (quote_fen > 0),
    quote_for     text not null default '',
    quote_version integer,
    quote_answer  text check (quote_answer in ('accepted', 'declined')),
    paid_fen      bigint check (paid_fen >= 0),
    check ((quote_fen is null) = (quote_version is null))
);
comment on table ticket_price is 'The latest quote of a ticket, and what was paid. The history has the earlier values';
comment on column ticket_price.quote_version is 'The version of the ticket at which it was quoted';
comment on column ticket_price.quote_answer is 'Null while the reporter has not answered';
comment on column ticket_price.paid_fen is 'The total that the reporter has paid; null if nothing is recorded';

alter table ticket
    drop constraint ticket_waiting_for_check,
    add constraint ticket_waiting_for_check check (waiting_for in ('resident', 'parts', 'office', 'contractor'));
