-- Lets rowlock.produce take integer and uuid keys, and json and jsonb values. Each is written as its text.

-- An untyped argument still resolves to text, which PostgreSQL prefers to every other type.
-- The new variants run with the caller's rights, so exactly the roles that may call the text and bytea variants can use them.
DO $$
DECLARE
    key_type text;
    value_type text;
    signature text;
BEGIN
    FOREACH key_type IN ARRAY '{text,bytea,int8,uuid}'::text[] LOOP
        FOREACH value_type IN ARRAY '{text,bytea,json,jsonb}'::text[] LOOP
            CONTINUE WHEN key_type IN ('text', 'bytea') AND value_type IN ('text', 'bytea');
            signature := pg_catalog.format(
                'rowlock.produce(topic text, key pg_catalog.%s, value pg_catalog.%s, headers jsonb%%1$s, partition integer%%1$s)', key_type, value_type);
            EXECUTE pg_catalog.format(
                'CREATE OR REPLACE FUNCTION %s RETURNS bigint LANGUAGE sql AS ''SELECT rowlock.produce($1, %s, %s, $4, $5)''',
                pg_catalog.format(signature, ' DEFAULT NULL'),
                CASE key_type WHEN 'bytea' THEN '$2' ELSE '$2::pg_catalog.text' END,
                CASE value_type WHEN 'bytea' THEN '$3' ELSE '$3::pg_catalog.text' END);
            EXECUTE pg_catalog.format('GRANT EXECUTE ON FUNCTION %s TO PUBLIC', pg_catalog.format(signature, ''));
        END LOOP;
    END LOOP;
END
$$;
