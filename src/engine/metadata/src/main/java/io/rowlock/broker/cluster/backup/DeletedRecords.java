package io.rowlock.broker.cluster.backup;

import static io.rowlock.broker.cluster.image.FieldType.INT;
import static io.rowlock.broker.cluster.image.FieldType.LONG;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The records of a tiered partition that DeleteRecords has deleted. A replica stores only its local start, so after a failover the
 * bucket would serve those records again until the next manifest.
 *
 * @param leaderEpoch records of later epochs are not deleted. After an unclean election, they may lie below the offset
 */
public record DeletedRecords(long beforeOffset, int leaderEpoch) {

    private static final DeletedRecords NONE = new DeletedRecords(0, -1);

    private static final Layout<DeletedRecords> VALUE = Layout.of(f -> new DeletedRecords(
            f.field("beforeOffset", LONG, DeletedRecords::beforeOffset),
            f.field("leaderEpoch", INT, DeletedRecords::leaderEpoch)));

    public static final EntryKind<Map<PartitionId, DeletedRecords>> STORED =
            new EntryKind<>("deleted-records", rows -> VALUE.decodeAll(PartitionId.FIELDS, rows));

    public static DeletedRecords in(MetadataImage image, PartitionId id) {
        return image.entries().get(STORED).getOrDefault(id, NONE);
    }

    public static void store(EntryEditor entries, Map<PartitionId, DeletedRecords> starts) {
        Map<List<String>, List<String>> rows = new HashMap<>();
        starts.forEach((id, next) -> {
            DeletedRecords stored = entries.get(STORED).getOrDefault(id, NONE);
            if (next.leaderEpoch > stored.leaderEpoch
                    || (next.leaderEpoch == stored.leaderEpoch && next.beforeOffset > stored.beforeOffset)) {
                rows.put(PartitionId.FIELDS.encode(id), VALUE.encode(next));
            }
        });
        entries.update(STORED, rows, Set.of());
    }

    public void storeIn(EntryEditor entries, PartitionId id) {
        store(entries, Map.of(id, this));
    }

    public static void remove(EntryEditor entries, Collection<PartitionId> ids) {
        entries.update(
                STORED, Map.of(), ids.stream().map(PartitionId.FIELDS::encode).collect(Collectors.toSet()));
    }
}
