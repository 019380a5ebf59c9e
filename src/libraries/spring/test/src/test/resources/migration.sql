SELECT rowlock.produce('migrated', 'key', 'by a script');
