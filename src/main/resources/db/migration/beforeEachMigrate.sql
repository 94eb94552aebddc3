-- V30 gives questionnaires, meetings, agreements, works and shifts new numbers and then drops the old tables. But residents
-- still hold messages with the old numbers. V30 is released and cannot change, so this adds a trigger to its last insert, the one
-- into job, where both numbers are known. It does so only between V29 and V30 of a database with data.
-- The migration "earlier releases" removes the trigger.
do $install$
begin
if to_regclass('old_topic') is null then
    return;
end if;
if not exists (select from staff) then
    return;
end if;

create table former_reference (kind text not null, key text not null, value text not null, primary key (kind, key));

create or replace function keep_former_references() returns trigger language plpgsql as $keep$
declare
    ballot_key bytea := (select decode(value, 'hex') from secret where name = 'ballot');
    inner_pad  bytea;
    outer_pad  bytea;
begin
    if to_regclass('old_topic') is null then
        return null;
    end if;

    insert into former_reference
    select 'canvass', number::text, topic::text from canvass
    union all select 'meeting', number::text, topic::text from meeting
    union all select 'agreement', number::text, topic::text from agreement
    union all select 'works', number::text, activity::text from works
    union all select 'shift', o.number::text, s.id::text
        from occasion o join roster r on r.id = o.roster_id join activity_shift s on s.activity_id = r.activity and s.day = o.starts_at::date
    union all select 'sign-in', code, max(number)::text from occasion where status in ('planned', 'open') group by code
    union all select 'terms', a.number || ':' || left(a.hash, 12), e.id::text
        from agreement a join topic_entry e on e.topic_id = a.topic and e.kind = 'terms' where a.status = 'frozen';

    -- Only the hash of an invitation was stored. Whoever has not joined gets a new code, which the old one leads to.
    with earlier as (
        select a.topic, p.invitation, row_number() over (partition by a.topic order by p.id) as position
        from agreement_party p join agreement a on a.id = p.agreement_id where p.left_at is null and p.resident_id is null and p.staff_id is null
    ), present as (
        select id, topic_id, row_number() over (partition by topic_id order by id) as position
        from topic_participant where resident_id is null and staff_id is null and topic_id in (select topic from agreement where status in ('open', 'frozen'))
    ), invited as (
        update topic_participant p set code = (
            select string_agg(substr('ABCDEFGHJKMNPQRSTUVWXYZ23456789', get_byte(sha256(uuid_send(gen_random_uuid())), 0) % 31 + 1, 1), '')
            from generate_series(1, 8) where p.id is not null)
        from present n join earlier e on e.topic = n.topic_id and e.position = n.position where p.id = n.id
        returning e.invitation, p.code
    )
    insert into former_reference select 'invitation', invitation, code from invited;

    -- Voters were promised that they can change their vote. The seal of a slip is the HMAC-SHA256 of the poll and the voter.
    select decode(string_agg(lpad(to_hex(byte # 54), 2, '0'), '' order by i), 'hex'), decode(string_agg(lpad(to_hex(byte # 92), 2, '0'), '' order by i), 'hex')
    into inner_pad, outer_pad
    from (select i, case when i < length(ballot_key) then get_byte(ballot_key, i) else 0 end as byte from generate_series(0, 63) i) padded;
    delete from poll_ballot where poll_id in (select id from ballot where closed_at is null);
    with slip as materialized (
        select gen_random_uuid() as id, s.ballot_id, s.seal, s.voter,
            array(select m[1]::int from regexp_matches(s.choice, '(\d)=(-?\d)', 'g') m where m[2]::int >= case b.kind when 'score' then 4 else 1 end) as options
        from ballot_slip s join ballot b on b.id = s.ballot_id where b.closed_at is null
    ), stored as (
        insert into poll_ballot (id, poll_id, options, source, origin)
        select id, ballot_id, options, 'chat', coalesce(
            (select n.name || split_part(voter, ':', 2) from place_name n where n.id::text = split_part(voter, ':', 1)),
            (select h.name from home h where 'r:' || h.id = voter), '')
        from slip
    )
    update poll_voter v set ballot_id = s.id from slip s where s.ballot_id = v.poll_id
        and s.seal = encode(sha256(outer_pad || sha256(inner_pad || convert_to(v.poll_id || '|' || v.household, 'UTF8'))), 'hex');

    -- These messages asked for a word or a mark without a number.
    update message m set question_until = m.created_at + interval '30 days', question = jsonb_build_object(
        'command', 'negotiation-terms', 'subject', e.id, 'type', 'SINGLE_CHOICE', 'context', '', 'followUp', false,
        'options', '[{"value": "1", "wordings": ["同意", "确认", "同意，确认"]}, {"value": "2", "wordings": ["不同意"]}]'::jsonb)
    from agreement a join topic_entry e on e.topic_id = a.topic and e.kind = 'terms'
        join topic_participant p on p.topic_id = a.topic and p.role = 'party' and not p.confirmed
    where a.status = 'frozen' and m.id = (select max(id) from message
        where resident_id = p.resident_id and notice = 'agreement-frozen' and facts ->> 'agreement.number' = a.number::text);
    update message m set question_until = m.created_at + interval '30 days', question = jsonb_build_object(
        'command', 'topic-rating', 'subject', t.number, 'type', 'RATING', 'context', '', 'followUp', false,
        'options', (select jsonb_agg(jsonb_build_object('value', score::text, 'wordings', array[caption]) order by score desc)
            from unnest(array['很不满意', '不满意', '一般', '满意', '非常满意']) with ordinality marks(caption, score)))
    from old_topic t where t.status = 'reported' and m.notice = 'topic-reported' and m.facts ->> 'topic.number' = t.number::text
        and not exists (select from topic_mark where topic_id = t.id and resident_id = m.resident_id);
    return null;
end
$keep$;

create trigger keep_former_references after insert on job for each statement execute function keep_former_references();
end
$install$;
