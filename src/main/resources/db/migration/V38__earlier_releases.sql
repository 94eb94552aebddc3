-- The dialog folder records its own shipped revisions now.
drop table shipped_dialog;

set local client_min_messages = warning;

-- beforeEachMigrate.sql has created and filled this table if the database had the earlier concepts.
drop function if exists keep_former_references cascade;
create table if not exists former_reference (kind text not null, key text not null, value text not null, primary key (kind, key));
comment on table former_reference is 'What the numbers and codes in the messages of the first release stand for now';

create table if not exists former_record (kind text not null, subject_id bigint not null, resident_id bigint references resident, at timestamptz not null, data jsonb not null);
comment on table former_record is 'What the first release stored and the other tables have no column for; see docs/updating.md';
comment on column former_record.subject_id is 'The activity if the kind begins with works, else the topic';
create index former_record_of_resident on former_record (resident_id) where resident_id is not null;

-- Running meetings and waiting broadcasts go on at once.
with resumed as (delete from former_reference where kind like 'former-%' returning kind, key)
insert into job (name, subject_id, due_at) select kind, key::bigint, 'epoch' from resumed;
drop table if exists waiting_broadcast;

-- 0501, 5楼01, 五零一 and 501# are room 501. Open polls know their voters by the old spelling, so these homes could vote again.
create temporary table respelt_voter on commit drop as
with plain as (
    select v.*, split_part(household, ':', 1) as door,
        regexp_replace(regexp_replace(substr(household, strpos(household, ':') + 1), '#$', ''), '^([0-9]{1,2})[楼层]([0-9]{2})$', '\1\2') as room
    from poll_voter v join poll p on p.id = v.poll_id where not p.closed and household ~ '^[0-9]+:'
), respelt as (
    select *, door || ':' || regexp_replace(
        case when room ~ '^[零一二三四五六七八九〇幺两]+$' then translate(room, '零一二三四五六七八九〇幺两', '0123456789012') else room end,
        '^0([0-9]{3})$', '\1') as respelt
    from plain
)
-- Of a home's votes the last one stays, as its voters were told. A vote whose ballot is unknown cannot be removed, so it comes first.
select poll_id, household, ballot_id, respelt,
    row_number() over (partition by poll_id, respelt order by ballot_id is not null, at desc) = 1 as stays
from respelt;

delete from poll_voter v using respelt_voter r where (r.poll_id, r.household) = (v.poll_id, v.household) and not r.stays;
delete from poll_ballot where id in (select ballot_id from respelt_voter where not stays);
update poll_voter v set household = r.respelt from respelt_voter r
where (r.poll_id, r.household) = (v.poll_id, v.household) and r.stays and r.respelt <> r.household;
