-- Runs the statements that units of work have collected, in order and in one round trip. Each statement reads its rows from $1,
-- without those of the units in $2. A check selects the units to reject, and those are returned without a value.
-- The planner takes every JSON array for a hundred rows, and would read a whole table of some thousands to join them.
create function write_changes(steps jsonb) returns table (unit int, value bigint) language plpgsql
    set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off
    -- A locked row must not hold up the other units. They are tried again one by one.
    set lock_timeout = '200ms'
as $$
declare
    step record;
    failed int[];
    rejected int[] := '{}';
begin
    for step in select * from jsonb_to_recordset(steps) as given (kind text, statement text, rows jsonb) loop
        case step.kind
        when 'CHECK' then
            execute 'select array(' || step.statement || ')' into failed using step.rows, rejected;
            rejected := rejected || failed;
        when 'CHANGE' then
            execute step.statement using step.rows, rejected;
        when 'LAST' then
            return query execute step.statement using step.rows, rejected;
        end case;
    end loop;
    return query select distinct unnest(rejected), null::bigint;
end
$$;

-- Each turn asks whether its sender has just sent a picture.
create index message_recent_media on message (resident_id, created_at) where media_id is not null;
