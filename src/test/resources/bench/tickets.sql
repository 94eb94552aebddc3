-- Five years of tickets with their events, ratings and messages. The temporary tables "numbered" and "spot" give the numbers and places.
-- The newest 1% are open. Nothing here is random, so every run makes the same tickets.

-- Indexes and foreign keys cost less when they are made once, at the end.
create temporary table later as
    select 'drop index ' || indexrelid::regclass as before, pg_get_indexdef(indexrelid) as after from pg_index
    where indrelid::regclass::text in ('ticket', 'ticket_event', 'message') and not indisunique
    union all
    select format('alter table %s drop constraint %I', conrelid::regclass, conname),
        format('alter table %s add constraint %I %s not valid', conrelid::regclass, conname, pg_get_constraintdef(oid))
    from pg_constraint where conrelid::regclass::text in ('ticket', 'ticket_event', 'message', 'survey') and contype = 'f';
do $$ declare command text; begin for command in select before from later loop execute command; end loop; end $$;

create temporary table problem as
    select position - 1 as position, words from unnest(array[
        '楼道灯坏了好几天了，晚上什么都看不见', '电梯又停了，老人上不了楼', '下水道堵了，污水流到门口', '垃圾没人清运，味道很大',
        '楼上半夜装修，孩子睡不着', '消防通道被车堵住了', '单元门禁刷不开，请来看看', '屋顶漏水，墙皮都掉了', '暖气不热，家里只有十五度',
        '有人遛狗不牵绳', '电动车在楼道里充电', '井盖松了，踩上去会响', '树枝挡住了窗户，能不能修剪',
        '独居老人两天没有出门', '核酸检测的棚子还没有拆']) with ordinality given (words, position);
create temporary table person as
    select id, row_number() over (order by id) - 1 as position from staff order by id limit 100;

insert into resident (open_id, account, name)
select 'bench-' || i, '', case when i % 4 = 0 then substr('王李张刘陈杨赵', 1 + i % 7, 1) || (array['阿姨', '师傅', '老师'])[1 + i % 3] else '' end
from generate_series(1, 20000) i;

set work_mem = '128MB';
set maintenance_work_mem = '256MB';
create temporary table planned as
    select i, number, (i * 2654435761 % 4294967296 / 256)::int as mix, i > total * 0.99 as open,
        now() - (total - i + 1) * (interval '1825 days' / total) as at,
        -- One problem is rare, and one was frequent in the first year and never came again.
        case when i % 997 = 0 then 13 when i < total / 5 and i % 5 = 0 then 14 else i % 13 end as problem
    from numbered, (select count(*) as total from numbered) counted;
analyze planned, spot, problem, person;

insert into ticket (number, resident_id, category, title, summary, words, place_id, place_text, status, outcome, level, office,
    assignee_id, remind_at, due_at, resolve_by, late_since, version, opened_at, updated_at, issue_id, accepted_at, resolved_at)
select number, (select max(id) from resident) - mix % 20000, 'category-' || p.position, '类别' || p.position, words, words, s.id, s.name,
    case when open then 'accepted' else 'closed' end, case when not open then 'fixed' end, 'compound', s.office, person.id,
    case when open then at + interval '1 year' end, case when open then at + interval '1 year' end,
    case when open then at + interval '1 year' end, case when not open and mix % 11 = 0 then at + interval '4 hours' end,
    case when open then 2 else 4 end, at, case when open then at else at + interval '7 days' end, i,
    at + interval '5 hours' * (1 + i % 97) / 97, case when not open then at + interval '4 days' * (1 + i % 97) / 97 end
from (select * from planned order by i offset 0) planned join problem p on p.position = problem
    join spot s on s.position = mix % (select count(*) from spot) join person on person.position = s.position % 100;

insert into ticket_event (ticket_id, version, type, actor, at, status, level, office, assignee_id, category, title, place_id, place_text, note)
select t.id, step.version, step.type, 'system', opened_at + step.wait * (1 + t.id % 97) / 97, step.status, level, office, assignee_id,
    category, title, place_id, place_text,
    case when step.type = 'resolve' then (array['已换新灯泡', '已经疏通', '上门说过了', '电梯已修好', '清理完了'])[1 + t.id % 5] else '' end
from ticket t, lateral (select * from (values (1, 'open', 'dispatched', interval '0'), (2, 'accept', 'accepted', interval '5 hours'),
    (3, 'resolve', 'resolved', interval '4 days'), (4, 'close', 'closed', interval '7 days')) steps (version, type, status, wait)
    where version <= t.version offset 0) step;

insert into survey (ticket_id, resident_id, asked_at, score, answered_at)
select id, resident_id, updated_at, greatest(1, 5 - id % 7 * (id % 2)), updated_at from ticket where not open and id % 3 = 0;

-- As many messages as a search reads: one from the resident and one from the bot for the newest 100,000 tickets.
insert into message (resident_id, direction, author, kind, content, ticket_id, created_at)
select resident_id, direction, author, 'text', case when direction = 'in' then place_text || summary else '已经登记，编号' || number end, id, opened_at
from (select * from ticket where id > (select max(id) from ticket) - 100000 order by id offset 0) t,
    lateral (select * from (values ('in', 'resident'), ('out', 'bot')) sides (direction, author) where t.id > 0 offset 0) side;

do $$ declare command text; begin for command in select after from later loop execute command; end loop; end $$;
