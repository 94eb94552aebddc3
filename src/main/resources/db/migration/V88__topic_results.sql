alter table topic_action_item add column owner text not null default '';
comment on column topic_action_item.owner is 'The resident or outside body that does it, followed up by "responsible"; empty: that colleague does it';

alter table topic add column decided_at timestamptz;
comment on column topic.decided_at is 'From then on, a survey about one of its reports rates its result; null: none does';
update topic set decided_at = updated_at where status = 'decided';

alter table broadcast add column except_ids bigint[] not null default '{}';
comment on column broadcast.except_ids is 'Who is left out, although they live at the place';
