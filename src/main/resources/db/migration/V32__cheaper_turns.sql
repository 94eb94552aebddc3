-- Every message writes these rows, so each index and each check costs throughput.

-- Few messages tell of an event, and only inbound messages have a key.
alter table message drop constraint message_tells_an_event_once, drop constraint message_dedup_key_key;
create unique index message_tells_an_event_once on message (event_id, resident_id, notice) where event_id is not null;
create unique index message_dedup_key on message (dedup_key) where dedup_key is not null;

-- The dialog history is a log. It is written in the statement that writes its message, and read by resident or by time.
-- No query looks into inputs or state, so they stay as the application wrote them.
drop index dialog_turn_of_message, dialog_turn_of_resident;
alter table dialog_turn
    drop constraint dialog_turn_message_id_fkey,
    drop constraint dialog_turn_resident_id_fkey,
    drop constraint dialog_turn_pkey,
    add primary key (resident_id, id),
    alter inputs type text,
    alter state type text,
    alter trace type json;

comment on table delivery is 'How an outgoing message is sent. A reply that went out in the webhook response needs no row.';
