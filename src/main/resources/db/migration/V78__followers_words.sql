alter table ticket_follower add column words text not null default '';
comment on column ticket_follower.words is 'What they reported when they joined. It opens their own ticket if the reporter leaves.';

create table ticket_former_follower (
    ticket_id   bigint not null references ticket on delete cascade,
    resident_id bigint not null references resident on delete cascade,
    primary key (resident_id, ticket_id)
);
create index ticket_former_follower_of_ticket on ticket_former_follower (ticket_id);
comment on table ticket_former_follower is 'Their words stay in the history, where an erasure must find them';

alter table ticket add column merged_parking text[] not null default '{}';
comment on column ticket.merged_parking is 'The plates, bays and chargers that it has only from tickets that were merged into it';

update ticket t set merged_parking = brought.numbers
from (select kept.id, array_agg(distinct value) as numbers
      from ticket duplicate join ticket kept on kept.id = duplicate.merged_into,
           unnest(string_to_array(concat_ws('、', duplicate.plate, duplicate.bay, duplicate.charger), '、')) value
      where value <> '' and not kept.words_forgotten
        and strpos(upper(concat_ws(' ', kept.summary, kept.words, kept.place_text)), upper(value)) = 0
        and not exists (select 1 from ticket_event e
                        where e.ticket_id = kept.id and e.actor = 'resident' and e.type = 'add' and strpos(upper(e.note), upper(value)) > 0)
      group by kept.id) brought
where t.id = brought.id;
