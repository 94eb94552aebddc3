-- Set on a message that brought the question about danger, once staff have been told that it is unanswered.
alter table message add column danger_alerted boolean not null default false;

-- Earlier releases stored a denial like any other answer, so their questions would all look unanswered.
update message set danger_alerted = true where interpretation ~ '"RaiseAlarm"[^}]*"asked":true';
