-- Applications' databases get the same tables from install-sql.
${tables-3}
