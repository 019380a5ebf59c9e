package io.rowlock.node.bucket;

import io.rowlock.ports.objects.ObjectStore;
import io.rowlock.testkit.MemoryObjectStore;

/** The simulation's bucket behaves like the real ones. */
class MemoryObjectStoreTest extends ObjectStoreContract {

    @Override
    ObjectStore open() {
        return new MemoryObjectStore();
    }
}
