-- A resident without an address still gets the notices for everybody. One who has moved away gets none.
alter table resident add column moved_away boolean not null default false;
