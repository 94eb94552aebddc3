alter table doorstep_task rename to home_visit_task;
alter table late_message rename to deferred_message;
alter table topic_measure rename to topic_action_item;
alter table dialog_turn rename deeds to actions;
