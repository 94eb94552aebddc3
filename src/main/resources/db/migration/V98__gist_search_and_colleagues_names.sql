-- A corrected place stored the picked gist as if staff had written it, so it no longer followed the ticket's text.
update ticket t set gist = '' where gist <> '' and not exists (select from ticket_event where ticket_id = t.id and type = 'edit');

create index ticket_gist_search on ticket using gin (search_terms(gist)) where gist <> '';

-- The inbox showed a colleague's WeChat as a resident without a name.
update resident r set name = s.name from staff s where r.id = s.resident_id and r.name = '' and r.erased_at is null;
