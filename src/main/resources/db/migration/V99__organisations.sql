create table organisation (
    id      bigint generated always as identity primary key,
    name    text unique check (name <> ''),
    kind    text    not null check (kind in ('town', 'community', 'company', 'contractor')),
    phone   text    not null default '',
    hours   text    not null default '',
    checked boolean not null default true
);
comment on column organisation.name is 'Null for the office that runs the installation, whose name is a setting';
comment on column organisation.checked is 'False while its kind is only a guess of the update';
create unique index organisation_of_the_settings on organisation ((true)) where name is null;
insert into organisation (kind) values ('community');

-- A doubtful name counts as a company's, because that kind sees the least.
create function organisation_kind(name text) returns text language sql immutable
    return case when name ~ '物业|物管|公司' then 'company'
                when name ~ '社区|居委|居民委员会|村委|村民委员会' then 'community'
                when name ~ '街道|镇|乡' then 'town'
                else 'company' end;

-- "No company" is no office. Inside a place that has one, it must stay, or the place would inherit that one.
with recursive without as (
    select id, office from place
    where parent_id is null and coalesce(office, '') ~ '^(|无|暂无|没有|(无|暂无|没有)物业(公司)?)$'
    union all select p.id, p.office from place p join without w on p.parent_id = w.id
    where coalesce(p.office, '') ~ '^(|无|暂无|没有|(无|暂无|没有)物业(公司)?)$')
update place set office = null where office = '' or id in (select id from without where office is not null);
insert into organisation (name, kind, checked)
select office, organisation_kind(office), false from place where office is not null group by office order by min(id);

alter table place
    add foreign key (office) references organisation (name) on update cascade,
    add column community_id bigint references organisation;
comment on column place.community_id is 'The community of a compound; null: the office that runs the installation';

-- Files and forms name a place's office by its name, so a new name makes a new organisation.
create function add_organisation() returns trigger language plpgsql as $$
begin
    insert into organisation (name, kind)
    select new.office, organisation_kind(new.office) where not exists (select from organisation where name = new.office)
    on conflict do nothing;
    return new;
end $$;
create trigger add_organisation before insert or update of office on place
    for each row when (new.office is not null) execute function add_organisation();

create function organisation_at(place_id bigint) returns bigint language sql stable return (
    with recursive around as (
        select parent_id, office from place where id = place_id
        union all select p.parent_id, p.office from place p join around a on p.id = a.parent_id and a.office is null)
    select o.id from around join organisation o on o.name = office);

alter table staff add column employer_id bigint references organisation;

alter table ticket
    add column organisation_id bigint references organisation,
    add column company_id      bigint references organisation,
    add column about_company   boolean not null default false;
comment on column ticket.organisation_id is 'Who holds it; null if its office is only a name';
comment on column ticket.company_id is 'The last company that has held it';
comment on column ticket.about_company is 'A complaint about the company or its people, who never read it';
alter table ticket_event add column organisation_id bigint;

-- A company keeps sight of what it has held. Of the matters about itself, it keeps only those that it holds now.
with held as (
    select distinct on (ticket_id) ticket_id, o.id as company
    from ticket_event e join organisation o on o.name = e.office and o.kind = 'company' order by ticket_id, version desc),
-- The routing rules may have had their own name for the company of the place.
managed as materialized (
    select p.id as place_id, o.id as company from place p join organisation o on o.id = organisation_at(p.id) and o.kind = 'company'),
derived as (
    select t.id, o.id as organisation,
           case when t.category <> 'property-mgmt' or o.id = held.company then coalesce(held.company, managed.company) end as company
    from ticket t left join organisation o on o.name = t.office left join held on held.ticket_id = t.id
        left join managed on managed.place_id = t.place_id and t.level = 'compound')
update ticket t set organisation_id = d.organisation, company_id = d.company, about_company = t.category = 'property-mgmt' and d.company is null
from derived d where t.id = d.id and (d.organisation is not null or d.company is not null or t.category = 'property-mgmt');
