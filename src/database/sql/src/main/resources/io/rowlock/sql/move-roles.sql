-- Lists the statements that give another server the embedded one's roles, memberships and settings. Each has a condition under which that server
-- needs it. The second form of a statement is for messages, and has no password. No role gets an attribute such as SUPERUSER.
WITH roles AS (
    SELECT *, CASE WHEN rolname = current_user THEN 'CURRENT_USER' ELSE quote_ident(rolname) END AS name,
        CASE WHEN rolname = current_user THEN 'current_user' ELSE quote_literal(rolname) END AS literal,
        rolname <> current_user AND rolname !~ '^pg_' AS is_added
    FROM pg_authid
), statements (step, condition, statement, password) AS (
    SELECT 1, format('NOT EXISTS (SELECT FROM pg_roles WHERE rolname = %s)', literal),
        concat('CREATE ROLE ', name, CASE WHEN rolcanlogin THEN ' LOGIN' END, CASE WHEN NOT rolinherit THEN ' NOINHERIT' END,
            ' CONNECTION LIMIT ' || nullif(rolconnlimit, -1), ' VALID UNTIL ' || quote_literal(rolvaliduntil)), rolpassword
    FROM roles WHERE is_added
    -- Only a member of a role can give objects to it.
    UNION ALL SELECT 2, format('NOT pg_has_role(%s, ''USAGE'')', literal), format('GRANT %s TO CURRENT_USER', name), NULL
    FROM roles WHERE is_added AND (oid IN (SELECT refobjid FROM pg_shdepend WHERE deptype = 'o') OR oid IN (SELECT defaclrole FROM pg_default_acl))
    UNION ALL SELECT 3, format('NOT pg_has_role(%s, %s, ''MEMBER'')', m.literal, g.literal), format('GRANT %s TO %s', g.name, m.name), NULL
    FROM pg_auth_members JOIN roles AS g ON g.oid = roleid JOIN roles AS m ON m.oid = member WHERE m.is_added AND g.rolname <> current_user
    UNION ALL SELECT 4,
        format('NOT EXISTS (SELECT FROM pg_db_role_setting WHERE %L = ANY (setconfig) AND setrole = %s'
            ' AND setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database())))',
            setting, coalesce('(SELECT oid FROM pg_roles WHERE rolname = ' || r.literal || ')', '0')),
        format('ALTER %sDATABASE %I SET %s = %s', 'ROLE ' || r.name || ' IN ', current_setting('rowlock.target_database'), split_part(setting, '=', 1),
            CASE WHEN setting ~ '^search_path=' THEN value ELSE quote_literal(value) END), NULL
    FROM pg_db_role_setting LEFT JOIN roles AS r ON r.oid = setrole, unnest(setconfig) AS setting, substring(setting FROM '=(.*)') AS value
    WHERE setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
)
SELECT condition, concat(statement, ' PASSWORD ' || quote_literal(password)), statement || CASE WHEN password IS NULL THEN '' ELSE ' PASSWORD ''...''' END
FROM statements ORDER BY step, statement
