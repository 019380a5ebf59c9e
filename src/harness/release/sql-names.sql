-- One line for each view column and each function. The script keep-documented removes those that the manual does not show.
SELECT format('view %s column %s %s %s', c.relname, a.attnum, a.attname, format_type(a.atttypid, NULL))
FROM pg_class AS c
JOIN pg_attribute AS a ON a.attrelid = c.oid
WHERE c.relnamespace = 'rowlock'::regnamespace AND c.relkind = 'v'
UNION ALL
SELECT format('function %s(%s) returns %s', proname, pg_get_function_arguments(oid), pg_get_function_result(oid))
FROM pg_proc
WHERE pronamespace = 'rowlock'::regnamespace AND prorettype <> 'trigger'::regtype
