-- Staff look for a ticket by what was done, such as the part that was replaced.
create index ticket_event_result_search on ticket_event using gin (search_terms(note)) where type = 'resolve';
