create table link_code (
    hash        text primary key,
    staff_id    bigint      not null references staff on delete cascade,
    valid_until timestamptz not null,
    issuer_id   bigint references staff on delete cascade
);
comment on table link_code is 'The unused codes by which staff link their WeChat. Each print adds one, and using one deletes them all';
comment on column link_code.hash is 'SHA-256 of the code';
comment on column link_code.issuer_id is 'The dispatcher whose rights limit the code; null if nothing does';
create index link_code_staff on link_code (staff_id);

insert into link_code (hash, staff_id, valid_until)
select invitation, id, invited_until from staff where invitation is not null and invited_until is not null;
alter table staff drop column invitation, drop column invited_until;

alter table topic add column further_place_ids bigint[] not null default '{}';
comment on column topic.further_place_ids is 'The places that it concerns besides place_id';
alter table poll add column further_place_ids bigint[] not null default '{}';
comment on column poll.further_place_ids is 'The places whose residents are asked besides those of place_id';
