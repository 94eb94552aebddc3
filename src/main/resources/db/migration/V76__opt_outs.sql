create table opt_out (
    resident_id bigint primary key references resident on delete cascade
);
comment on table opt_out is 'The residents who want no announcements and invitations';
