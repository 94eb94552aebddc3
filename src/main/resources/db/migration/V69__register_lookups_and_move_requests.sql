alter table flat_confirmation add column name_hash text not null default '';
comment on column flat_confirmation.name_hash is 'Which occupant the resident is. An import gives occupants new ids, so this is a keyed hash of the name';

alter table flat_occupant add column keys bigint[];
comment on column flat_occupant.keys is 'Keyed hashes of the name, numbers, plates and bays. The program fills in missing ones when it starts';
create index flat_occupant_by_key on flat_occupant using gin (keys);
