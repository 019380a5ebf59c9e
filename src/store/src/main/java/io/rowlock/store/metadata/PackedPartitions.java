package io.rowlock.store.metadata;

import io.rowlock.broker.cluster.image.EligibleLeaderReplicas;
import io.rowlock.broker.cluster.image.PartitionInfo;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The format of {@code rowlock.change.packed_partitions}: a format byte, then for each topic its id, a count and that many partitions.
 * Numbers are unsigned varints, so a partition takes about 18 bytes.
 */
final class PackedPartitions {

    private static final byte FORMAT = 1;

    private PackedPartitions() {}

    static byte[] pack(Map<UUID, List<PartitionInfo>> byTopic) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(FORMAT);
        byTopic.forEach((topicId, partitions) -> {
            out.writeBytes(ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(topicId.getMostSignificantBits())
                    .putLong(topicId.getLeastSignificantBits())
                    .array());
            write(out, partitions.size());
            partitions.forEach(partition -> write(out, partition));
        });
        return out.toByteArray();
    }

    private static void write(ByteArrayOutputStream out, PartitionInfo partition) {
        write(out, partition.index());
        write(out, partition.leader());
        write(out, partition.leaderEpoch());
        write(out, partition.partitionEpoch());
        write(out, partition.replicas());
        write(out, partition.inSyncReplicas());
        write(out, partition.offlineReplicas());
        write(out, partition.addingReplicas());
        write(out, partition.removingReplicas());
        write(out, partition.elr().minIsr());
        write(out, partition.elr().replicas());
    }

    private static void write(ByteArrayOutputStream out, List<Integer> nodeIds) {
        write(out, nodeIds.size());
        nodeIds.forEach(id -> write(out, id));
    }

    private static void write(ByteArrayOutputStream out, int number) {
        int rest = number;
        for (; (rest & ~0x7f) != 0; rest >>>= 7) {
            out.write(rest | 0x80);
        }
        out.write(rest);
    }

    /** Appends the partitions to the lists of their topics. Returns false, and adds nothing, for the format of a later release. */
    static boolean unpack(byte[] packed, Map<UUID, List<PartitionInfo>> byTopic) {
        ByteBuffer in = ByteBuffer.wrap(packed);
        if (in.get() != FORMAT) {
            return false;
        }
        while (in.hasRemaining()) {
            List<PartitionInfo> partitions =
                    byTopic.computeIfAbsent(new UUID(in.getLong(), in.getLong()), any -> new ArrayList<>());
            for (int left = number(in); left > 0; left--) {
                partitions.add(new PartitionInfo(
                        number(in),
                        number(in),
                        number(in),
                        number(in),
                        nodeIds(in),
                        nodeIds(in),
                        nodeIds(in),
                        nodeIds(in),
                        nodeIds(in),
                        new EligibleLeaderReplicas(number(in), nodeIds(in))));
            }
        }
        return true;
    }

    private static List<Integer> nodeIds(ByteBuffer in) {
        Integer[] ids = new Integer[number(in)];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = number(in);
        }
        return List.of(ids);
    }

    private static int number(ByteBuffer in) {
        int number = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            number |= (next & 0x7f) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }
}
