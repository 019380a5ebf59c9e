-- SchemaMigration inserts these parts of rowlock-sql, which applications' databases get too.
${position-3}
${inbox-1}
${inbox-2}
