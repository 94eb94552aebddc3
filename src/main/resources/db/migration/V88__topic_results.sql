alter table topic_action_item add column owner text not null default '';
comment on column topic_action_item.owner is 'The resident or outside body that does it, followed up by "responsible"; empty: that colleague does it';
