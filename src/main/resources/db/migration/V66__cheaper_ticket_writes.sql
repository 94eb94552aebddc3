-- The same terms as before: single characters and pairs. As an SQL function, it was planned anew for each ticket that
-- was written, and removed the spaces again for each term.
create or replace function search_terms(words text) returns tsvector language plpgsql immutable strict parallel safe as $$
declare
    characters text[] := string_to_array(lower(regexp_replace(words, '\s+', '', 'g')), null);
    terms text[] := characters;
begin
    for i in 2..cardinality(characters) loop
        terms := array_append(terms, characters[i - 1] || characters[i]);
    end loop;
    return array_to_tsvector(terms);
end $$;
