-- The last migration of an update fails, after the others have run.
select 1 / 0;
