create table conversation_fallback (
    resident_id bigint primary key references resident,
    state       text not null
);

comment on table conversation_fallback is 'The state of a conversation that Redis could not store. The next turn with Redis takes it over.';
