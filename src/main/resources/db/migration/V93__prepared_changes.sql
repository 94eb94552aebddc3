-- Runs the statements that units of work have collected, in order and in one round trip. The three arrays have one element for each
-- step. Only the last holds data, so no text can become a statement.
-- Each statement reads its rows from $1, without those of the units in $2. A check selects the units to reject, and those are returned
-- without a value.
-- Planning these statements takes longer than running them, so each connection prepares them once.
create or replace function write_changes(kinds text[], statements text[], step_rows jsonb) returns table (unit int, value bigint)
    language plpgsql
    -- The planner takes every JSON array for a hundred rows, and would read a whole table of some thousands to join them.
    set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off
    -- A plan stays until its tables are next analysed. They may grow meanwhile, so it should not copy one to loop over it.
    set enable_material = off set plan_cache_mode = force_generic_plan
    -- A locked row must not hold up the other units. They are tried again one by one.
    set lock_timeout = '200ms'
as $$
declare
    prepared text[] := array(select name from pg_prepared_statements where from_sql);
    body text;
    plan text;
    command text;
    failed int[];
    rejected int[] := '{}';
begin
    for step in 1 .. cardinality(statements) loop
        body := case kinds[step] when 'check' then 'select array(' || statements[step] || ')' else statements[step] end;
        plan := 'change_' || left(encode(sha256(convert_to(body, 'UTF8')), 'hex'), 32);
        if plan <> all(prepared) then
            execute format('prepare %I (jsonb, int[]) as %s', plan, body);
            prepared := prepared || plan;
        end if;
        -- SQL's EXECUTE takes no bound parameters. A setting of this transaction carries the rows, which keeps them out of the SQL text.
        perform set_config('bandeng.rows', step_rows ->> (step - 1), true);
        command := format('execute %I (current_setting(''bandeng.rows'')::jsonb, %L)', plan, rejected);
        case kinds[step]
        when 'check' then
            execute command into failed;
            rejected := rejected || failed;
        when 'change' then
            execute command;
        when 'last' then
            return query execute command;
        end case;
    end loop;
    return query select distinct unnest(rejected), null::bigint;
end
$$;
