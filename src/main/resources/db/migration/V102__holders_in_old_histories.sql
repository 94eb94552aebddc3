-- Without it, an old event would count for the company that has the ticket now, also after the estate has changed its company.
alter table ticket_event disable trigger ticket_event_is_append_only;
update ticket_event e
set organisation_id = coalesce((select id from organisation where name = e.office and kind = 'company'), t.company_id)
from ticket t
where t.id = e.ticket_id and t.company_id is not null and e.level = 'compound' and e.organisation_id is null;
alter table ticket_event enable trigger ticket_event_is_append_only;
