-- Moves the data of the earlier thirteen concepts into the tables of V29. Topics and activities keep their numbers.
-- Meetings, agreements, questionnaires, duty lists and works get new ones. What has no column any more is kept as text.

select set_config('timezone', '${zone}', true);

create temporary table home on commit drop as
select r.id, concat(c.name, b.name, p.name, r.home_room) as name
from resident r left join place p on p.id = r.home_id left join place b on b.id = p.parent_id left join place c on c.id = b.parent_id;

create temporary table place_name on commit drop as
select p.id, concat(c.name, b.name, p.name) as name,
    case p.kind when 'unit' then concat(c.name, b.name) when 'building' then concat(b.name, p.name) else '' end as building
from place p left join place b on b.id = p.parent_id left join place c on c.id = b.parent_id;

-- Topics
insert into topic (id, forum, place_id, title, description, status, convenor_id, venue, decision, result, updated_at)
select number, forum, place_id, title, words,
    case when status in ('collecting', 'submitted') then 'proposed' when status in ('scheduled', 'voting') then 'open'
        when status = 'decided' then 'decided' when status in ('reported', 'closed') then 'done'
        when status = 'not_decided' then 'dropped' else 'declined' end,
    (select staff_id from topic_event where topic_id = t.id and staff_id is not null order by id desc limit 1), schedule,
    coalesce((select note from topic_event where topic_id = t.id and action in ('decide', 'pass') order by id desc limit 1), ''),
    case when status in ('reported', 'closed', 'not_decided', 'refused', 'withdrawn') then outcome else '' end, updated_at
from old_topic t;
select setval(pg_get_serial_sequence('topic', 'id'), greatest(10, max(id))) from topic;

insert into topic_entry (topic_id, kind, resident_id, content, at)
select number, 'progress', null, note, at from topic_event e join old_topic t on t.id = topic_id where note <> '' and actor <> 'resident'
union all select number, 'for', s.resident_id, '附议', at from topic_support s join old_topic t on t.id = topic_id
union all select number, 'feedback', m.resident_id, m.words, at from topic_mark m join old_topic t on t.id = topic_id where m.words <> '';

insert into topic_participant (topic_id, role, resident_id, score, at)
select number, 'proposer', resident_id, 0, opened_at from old_topic where resident_id is not null
union all select number, 'rater', m.resident_id, score, at from topic_mark m join old_topic t on t.id = topic_id where score is not null;

insert into topic_report select t.number, k.number from topic_ticket join old_topic t on t.id = topic_id join ticket k on k.id = ticket_id;
insert into topic_measure select k.number, t.number, what, who, due_on, struck
from measure join old_topic t on t.id = topic_id join ticket k on k.id = ticket_id;
update ticket set planned_for = due_on + time '18:00' from measure where ticket_id = ticket.id;
update resident set open_id = 'caller-office-' || gen_random_uuid(), erase_at = null
where open_id like 'caller-%' and id in (select resident_id from ticket where planned_for is not null);

-- Votes. A score ballot approves the options that it gave 4 or 5; its sums are kept as progress.
insert into poll
select b.id, t.number, t.place_id, t.title,
    array(select content || case when cost = '' then '' else '（' || cost || '）' end from ballot_option where ballot_id = b.id order by position),
    kind <> 'single', case voters when 'household' then 'homes' else 'residents' end, not secret, electorate, greatest(quorum, 1),
    case when kind = 'measures' then greatest(pass, 51) else pass end, closes_at, closed_at is not null
from ballot b join old_topic t on t.id = topic_id;
select setval(pg_get_serial_sequence('poll', 'id'), greatest(1, max(id))) from poll;

insert into poll_ballot (poll_id, options, source, origin)
select b.id, array(select m[1]::int from regexp_matches(choice, '(\d)=(-?\d)', 'g') m where m[2]::int >= case kind when 'score' then 4 else 1 end), 'chat',
    coalesce((select name || split_part(voter, ':', 2) from place_name where id::text = split_part(voter, ':', 1)),
        (select name from home where 'r:' || id = voter), '')
from ballot_slip join ballot b on b.id = ballot_id;
insert into poll_voter (poll_id, household, resident_id, at) select ballot_id, voter, resident_id, at from ballot_entry order by id desc on conflict do nothing;
insert into topic_entry (topic_id, kind, content, at)
select p.topic_id, 'progress', p.options[m[1]::int] || '：' || sum(m[2]::int) || ' 分', b.opened_at
from ballot b join poll p using (id) join ballot_slip on ballot_id = b.id, regexp_matches(choice, '(\d)=(\d)', 'g') m
where kind = 'score' group by p.id, b.id, m[1];

-- Questionnaires
alter table canvass add column topic bigint default nextval(pg_get_serial_sequence('topic', 'id')),
    add column poll bigint default nextval(pg_get_serial_sequence('poll', 'id'));
alter table canvass_answer add column ballot uuid default gen_random_uuid();
insert into topic (id, forum, place_id, title, status, convenor_id, notified, updated_at)
select topic, '问卷', place_id, question, case status when 'open' then 'open' else 'done' end, opened_by, 1, coalesce(closed_at, opened_at) from canvass;
insert into poll select poll, topic, place_id, question, options, false, case kind when 'demand' then 'homes' else 'sample' end, false, 0, 0, 51, until, status <> 'open'
from canvass;
insert into poll_sample select poll, resident_id, opened_at from canvass_answer join canvass on id = canvass_id where kind = 'pulse' and resident_id is not null;
insert into poll_ballot select ballot, poll, array[option], 'chat', coalesce((select building from place_name where id = home_id and kind = 'demand'), '')
from canvass_answer join canvass on id = canvass_id where option is not null;
insert into poll_voter select poll, household, resident_id, case status when 'open' then ballot end, at
from canvass_answer join canvass on id = canvass_id where option is not null on conflict do nothing;
-- These words were promised to stay with the staff.
insert into topic_entry (topic_id, kind, resident_id, content, at)
select topic, 'feedback', resident_id, words, at from canvass_answer join canvass on id = canvass_id where words <> '';

-- Meetings
create temporary table meeting on commit drop as
select o.*, coalesce(t.number, nextval(pg_get_serial_sequence('topic', 'id'))) as topic
from occasion o left join old_topic t on t.id = topic_id where kind = 'meeting';
insert into topic (id, forum, place_id, title, status, convenor_id, updated_at)
select topic, coalesce(forum, '议事会'), place_id, title, case status when 'closed' then 'done' when 'cancelled' then 'dropped' else 'open' end, convenor_id, created_at
from meeting where topic_id is null;
update topic set meeting_at = m.starts_at, venue = m.venue
from (select distinct on (topic) * from meeting where status <> 'cancelled' order by topic, starts_at desc) m where m.topic = topic.id;
insert into topic_entry (topic_id, kind, content, media_id, ticket_number, at)
select topic, 'minutes', concat(r.words, '：赞成 ' || yes, '，反对 ' || no, '，弃权 ' || neither, ' → ' || nullif(answer, ''), ' → 议题 ' || t.number), null::bigint, k.number, at
from remark r join meeting m on m.id = occasion_id left join ticket k on k.id = ticket_id left join old_topic t on t.id = r.topic_id
union all select topic, 'minutes', minutes, null, null, ends_at from meeting where minutes <> ''
union all select topic, 'minutes', '', media_id, null, starts_at from occasion_photo join meeting on id = occasion_id
union all select topic, 'minutes', concat(name, case when coming then '：来 ' else '：不来 ' end, who), null, null, at from occasion_party join meeting on id = occasion_id;
insert into topic_participant (topic_id, role, resident_id, name, score, at)
select topic, 'attendee', resident_id, h.name, coalesce(score, 0), at
from attendance a join meeting m on m.id = occasion_id join home h on h.id = resident_id where a.status = 'attended'
union all select topic, 'attendee', null, name, 0, at from guest join meeting m on m.id = occasion_id
on conflict do nothing;

-- Agreements. Whoever has not joined yet needs a new code from the topic's page.
alter table agreement add column topic bigint default nextval(pg_get_serial_sequence('topic', 'id'));
insert into topic (id, forum, closed, title, status, convenor_id, decision, result, updated_at)
select topic, case kind when 'mediation' then '调解' when 'bargaining' then '集体协商' else '三方协商' end, true, title,
    case status when 'agreed' then 'decided' when 'failed' then 'dropped' when 'closed' then 'done' else 'open' end,
    opened_by, case when status in ('open', 'failed') then '' else terms end, reason, updated_at
from agreement;
insert into topic_participant (topic_id, role, resident_id, staff_id, name, confirmed, at)
select topic, case when side in ('a', 'b', 'c') then 'party' when staff_id is not null then 'colleague' when side = 'member' then 'member' else 'adviser' end,
    resident_id, staff_id, case side when 'member' then '' else name end,
    a.status <> 'open' and exists (select 1 from agreement_confirmation c where party_id = p.id and c.hash = a.hash), coalesce(joined_at, opened_at)
from agreement_party p join agreement a on a.id = agreement_id where left_at is null order by p.id on conflict do nothing;
insert into topic_entry (topic_id, kind, resident_id, author, content, at)
select topic, case when party_id is null then 'minutes' else 'statement' end, resident_id, coalesce(name, ''),
    concat(case e.kind when 'kept' then '都做到了。' when 'broken' then '没有做到。' end, words), at
from agreement_entry e join agreement a on a.id = e.agreement_id left join agreement_party p on p.id = party_id
union all select topic, 'statement', null, '', words, opened_at from agreement_demand join agreement a on a.id = agreement_id
union all select topic, 'offer', resident_id, name, i.title || '：' || words, at
from agreement_offer join agreement_item i on i.id = item_id join agreement a on a.id = i.agreement_id join agreement_party p on p.id = party_id
union all select topic, 'minutes', null, '', i.title || '：' || settled, opened_at from agreement_item i join agreement a on a.id = agreement_id
union all select topic, 'minutes', null, '', concat(what, '（', who, '，', due_on, '）', done), updated_at from agreement_duty join agreement a on a.id = agreement_id
union all select topic, 'terms', null, '', terms, updated_at from agreement where terms <> '';
-- What a party writes next must not reach the ordinary inbox.
update message m set question_until = now() + interval '1 year', question = jsonb_build_object(
    'command', 'negotiation-statement', 'subject', t.id, 'type', 'STATEMENTS', 'options', '[]'::jsonb, 'context', '', 'followUp', false)
from topic_participant p join topic t on t.id = topic_id
where role = 'party' and status = 'open' and m.id = (select max(id) from message where resident_id = p.resident_id and direction = 'in');
update message set kind = 'sealed', notice = regexp_replace(notice, '^care-', 'visit-') where notice like 'agreement-%' or notice like 'care-%';

-- Activities
insert into activity (id, kind, status, title, place_id, venue, starts_at, ends_at, organizer_id, slots, capacities, monthly, topic_id, items_in, items_out, progress)
select number, case kind when 'drive' then 'collection' else 'event' end, case status when 'closed' then 'done' when 'cancelled' then 'cancelled' else 'open' end,
    title, place_id, venue, starts_at, ends_at, convenor_id,
    coalesce((select array_agg(name order by position) from occasion_slot where occasion_id = o.id), '{""}'),
    coalesce((select array_agg(s.capacity order by position) from occasion_slot s where occasion_id = o.id), array[coalesce(capacity, 0)]),
    monthly, (select number from old_topic where id = topic_id), items_in, items_out, minutes
from occasion o where kind <> 'meeting' and roster_id is null;
select setval(pg_get_serial_sequence('activity', 'id'), greatest(100, max(number))) from occasion;
insert into activity_sign_up (activity_id, resident_id, name, slot, note, attended, score, at)
select number, resident_id, h.name, greatest(slot, 1), words, a.status = 'attended', coalesce(score, 0), at
from attendance a join occasion o on o.id = occasion_id join home h on h.id = resident_id where a.status <> 'cancelled' and number in (select id from activity)
union all select number, null, name, 1, '', true, 0, at from guest join occasion o on o.id = occasion_id where number in (select id from activity)
order by at;

-- Duty lists. Planned shifts stay. After them the members have the weekdays, in the order in which they joined.
alter table roster add column activity bigint default nextval(pg_get_serial_sequence('activity', 'id'));
insert into activity (id, kind, title, description, place_id, venue, starts_at, ends_at, organizer_id, slots, capacities)
select activity, 'duty', name, tasks, place_id, venue, created_at::date + starts, created_at::date + ends,
    coalesce((select max(convenor_id) from occasion where roster_id = r.id), (select min(id) from staff where role = 'admin' and left_at is null)),
    array(select '周' || substr('一二三四五六日', day, 1) from unnest(days) day order by day), array_fill(1, array[cardinality(days)])
from roster r;
insert into activity_sign_up (activity_id, resident_id, name, slot, at)
select activity, resident_id, h.name, (row_number() over (partition by r.id order by joined_at, resident_id) - 1) % cardinality(days) + 1, joined_at
from roster_member join roster r on r.id = roster_id join home h on h.id = resident_id where left_at is null order by joined_at, resident_id;
insert into activity_shift (activity_id, day, resident_id, name, status)
select activity, starts_at::date, resident_id, h.name, case when swap_asked then 'vacant' when a.status = 'attended' then 'confirmed' else 'planned' end
from occasion o join roster r on r.id = roster_id join attendance a on occasion_id = o.id join home h on h.id = resident_id
where o.status <> 'cancelled' and a.status in ('signed_up', 'attended') on conflict do nothing;

-- Works. Their watchers become volunteers, and the first of them the supervisor.
alter table works add column activity bigint default nextval(pg_get_serial_sequence('activity', 'id'));
insert into activity (id, kind, status, title, description, place_id, venue, starts_at, ends_at, organizer_id, noise_hours, supervisor_id, progress)
select activity, 'works', replace(status, 'announced', 'open'), title, concat_ws('，', contractor, nullif(phone, ''), nullif(budget, '')), place_id, venue,
    starts_on + time '8:00', ends_on + time '21:00', announced_by, noise_hours, (select resident_id from works_watcher where works_id = w.id order by at limit 1),
    concat_ws(chr(10),
        (select string_agg(concat(coalesce(done_on, due_on), ' ', name, case when done_on is not null then ' ✓ ' end, words), chr(10) order by position)
            from works_milestone where works_id = w.id),
        (select string_agg(concat(due_on, ' ', what, case good when true then '：没问题' when false then '：有问题' end), chr(10) order by position)
            from works_check left join works_finding using (works_id, position) where works_id = w.id),
        nullif(outcome, ''))
from works w;
insert into activity_ticket select activity, k.number from works_ticket join works w on w.id = works_id join ticket k on k.id = ticket_id where not off;

-- Volunteers
insert into volunteer select resident_id, name, skills, status = 'confirmed' from talent join home on id = resident_id where status <> 'off';
insert into volunteer select resident_id, name, '监督施工', true from works_watcher join home on id = resident_id on conflict do nothing;
insert into volunteer_assignment (resident_id, ticket_number, title, status, minutes, at)
select c.resident_id, number, concat(title, '：' || nullif(thanks, '')), c.status, minutes, at from talent_call c join ticket k on k.id = ticket_id order by at;

-- What is due
insert into job
select 'poll-close', id, closes_at from poll where not closed
union all select 'negotiation-follow-up', topic, follow_up_on + time '9:00' from agreement where status = 'agreed' and not followed_up and follow_up_on is not null
union all select 'activity-end', id, ends_at from activity where status = 'open' and kind in ('event', 'collection')
union all select 'activity-reminder', id, starts_at - interval '1 day' from activity where kind in ('event', 'collection') and starts_at > now() + interval '1 day'
union all select 'duty-reminder', id, current_date + time '18:00' from activity where kind = 'duty'
union all select 'works-inspection', id, greatest(starts_at, current_date + 1 + time '9:00') from activity where kind = 'works' and status = 'open'
union all select 'visit-silence', id, coalesce(call_by, again_at, since + interval '6 hours') from visit where ended_at is null
union all select 'visit-weekly', id, first + (day - extract(isodow from first)::int + 7) % 7 + at
from (select *, coalesce((select max(due_on) + 1 from visit where recipient_id = r.id), created_at::date) as first from visit_recipient r) r;

update visit set status = 'waiting', since = again_at - interval '2 hours' where status = 'again' and again_at is not null;
update visit set since = ended_at where ended_at is not null;
alter table visit drop column again_at, drop column call_by, drop column ended_at;

drop table ballot_slip, ballot_entry, ballot_option, ballot, measure, topic_told, topic_mark, topic_ticket, topic_support, topic_event,
    canvass_answer, canvass, occasion_photo, occasion_party, remark, guest, attendance, occasion_slot, occasion, roster_member, roster,
    agreement_duty, agreement_confirmation, agreement_offer, agreement_item, agreement_demand, agreement_entry, agreement_party, agreement,
    works_finding, works_check, works_watcher, works_ticket, works_milestone, works, talent_call, talent, old_topic;
drop function refuse_topic_history_change;
drop sequence topic_serial, occasion_serial, agreement_serial, works_serial, canvass_serial;
