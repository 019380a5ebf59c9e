-- SchemaMigration inserts this part of rowlock-sql, which applications' databases get too.
${table-4}
