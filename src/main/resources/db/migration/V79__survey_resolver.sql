alter table survey add column resolver_id bigint references staff;
comment on column survey.resolver_id is 'The assignee whose resolution it asks about';

update survey s set resolver_id = (
    select assignee_id from ticket_event e
    where e.ticket_id = s.ticket_id and e.type = 'resolve' and e.at <= s.asked_at order by e.version desc limit 1);
