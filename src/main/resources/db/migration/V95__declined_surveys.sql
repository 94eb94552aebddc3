alter table survey add column declined_at timestamptz;
comment on column survey.declined_at is 'When the resident asked not to be asked again; they may still rate';
