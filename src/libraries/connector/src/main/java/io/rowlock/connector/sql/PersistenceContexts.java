package io.rowlock.connector.sql;

/** The entities that JPA manages in the calling thread's transaction. */
public interface PersistenceContexts {

    /** For an application without JPA. */
    PersistenceContexts NONE = new PersistenceContexts() {
        @Override
        public void flush() {}

        @Override
        public void clear() {}
    };

    /** Writes the changes that the commit would write. */
    void flush();

    /** Detaches all entities. */
    void clear();
}
