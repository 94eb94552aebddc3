alter table lesson rename to staff_correction;
alter index lesson_of_ticket rename to staff_correction_of_ticket;
comment on column staff_correction.category is 'The category of such words; null if the correction is about a place';
comment on column staff_correction.place_id is 'The place that has this name; null if the correction is about a category';

drop index dialog_turn_put_by;
update dialog_turn set ending = 'paused' where ending = 'put-by';
create index dialog_turn_paused on dialog_turn (at) where ending = 'paused';
comment on column dialog_turn.ending is 'How the dialog ended in this turn: done, person, cancelled or paused; empty if it did not end';
