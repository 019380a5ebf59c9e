package io.rowlock.registry.rules;

import io.rowlock.registry.store.RegistryImage;
import io.rowlock.registry.store.SchemaEntry;
import java.util.List;

/** Records may have ids that another registry gave out. A new schema with such an id would decode them wrongly. */
public final class SkippedIds {

    private SkippedIds() {}

    /** Makes all new schemas get a higher id than this one. The result is the highest id that is then used or skipped. */
    public static Decision<Integer> upTo(RegistryImage image, int id) {
        return id <= image.lastId()
                ? Decision.unchanged(image.lastId())
                : new Decision<>(id, List.of(SchemaEntry.skipped(id)));
    }
}
