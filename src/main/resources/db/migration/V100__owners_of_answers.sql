create table fact (
    id              bigint generated always as identity primary key,
    place_id        bigint references place on delete cascade,
    organisation_id bigint references organisation on delete cascade,
    code            text not null,
    value           text not null check (value <> ''),
    check (num_nonnulls(place_id, organisation_id) = 1),
    unique (place_id, code),
    unique (organisation_id, code)
);
comment on table fact is 'An everyday fact of one estate or organisation. The common ones are settings';

alter table document
    add column place_id        bigint references place,
    add column organisation_id bigint references organisation,
    add column owner_checked   boolean not null default false,
    add check (num_nonnulls(place_id, organisation_id) <= 1),
    drop constraint document_title_key;
comment on column document.place_id is 'The estate that it belongs to. With neither an estate nor an organisation, it is for everybody';
comment on column document.owner_checked is 'False until it is saved while there are several estates; its title may then propose an owner';
comment on table document is 'A notice, fee table or guide of the office. Any resident whom it is for may be shown any part of it';
