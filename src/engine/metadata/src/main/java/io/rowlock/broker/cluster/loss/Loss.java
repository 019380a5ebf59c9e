package io.rowlock.broker.cluster.loss;

import static io.rowlock.broker.cluster.image.FieldType.TEXT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.Base64;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Records or progress that are gone for good. The cluster works again afterwards, so a loss is stored until an operator acknowledges it.
 *
 * @param origin what has noticed it, such as "link dr"
 * @param topic empty if it concerns no single topic. Only a user who may describe it sees the loss, so the message names no other
 * @param partitions in ascending order. Empty if they are not recorded, as by release 1.1.0
 * @param message only its start is stored
 * @param affected not part of the id
 */
public record Loss(
        String origin, String topic, List<Integer> partitions, String message, List<AffectedNames> affected) {

    /** The origin of the losses of unclean elections, and of those after lost commits. */
    public static final String ELECTION = "an election";

    private static final FieldType<List<Integer>> PARTITION_BITS = new FieldType<>(Loss::partitionsOf, Loss::bitsOf);
    private static final Layout<String> KEY = Layout.of("id", TEXT);

    private static final Layout<Loss> VALUE = Layout.of(f -> {
        String origin = f.field("origin", TEXT, Loss::origin);
        String topic = f.field("topic", TEXT, Loss::topic);
        String message = f.field("message", TEXT, Loss::storedMessage);
        List<Integer> partitions = f.optional("partitions", PARTITION_BITS, Loss::partitions, List.of());
        return new Loss(origin, topic, partitions, message, f.groups(AffectedNames.FIELDS, Loss::affected));
    });

    /** By id. */
    public static final EntryKind<SortedMap<String, Loss>> STORED =
            new EntryKind<>("loss", rows -> VALUE.decodeSorted(KEY, rows));

    static final int STORED_MAX = 1_000;

    private static final System.Logger LOG = System.getLogger(Loss.class.getName());
    private static final int MESSAGE_LENGTH_MAX = 1_000;
    private static final Loss OVERFLOW =
            new Loss("cluster", "", "There are more than " + STORED_MAX + " losses. The nodes' logs have the others.");

    public Loss {
        partitions = partitions.stream().sorted().toList();
        affected = affected.stream().filter(each -> each.total() > 0).toList();
    }

    public Loss(String origin, String topic, List<Integer> partitions, String message) {
        this(origin, topic, partitions, message, List.of());
    }

    public Loss(String origin, String topic, String message) {
        this(origin, topic, List.of(), message);
    }

    private String storedMessage() {
        return message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX))
                .replace('\0', ' ');
    }

    /** The message, with the partitions that its stored start may lack. */
    public String describe() {
        return message.length() < MESSAGE_LENGTH_MAX || partitions.isEmpty()
                ? message
                : message + "... All partitions: " + partitions;
    }

    /** Like {@link #describe()}, with the affected topics and groups that a user may describe. */
    public String describe(Predicate<String> topics, Predicate<String> groups) {
        return describe() + describeAffected(topics, groups);
    }

    private String describeAffected(Predicate<String> topics, Predicate<String> groups) {
        return affected.stream()
                .map(each -> each.describe(each.kind() == AffectedNames.Kind.TOPIC ? topics : groups))
                .collect(Collectors.joining());
    }

    /** Derived from the content, so that a repeated report adds nothing. Stored losses have it as their key. */
    public String id() {
        return UUID.nameUUIDFromBytes((origin + "\n" + topic + "\n" + storedMessage()).getBytes(UTF_8))
                .toString()
                .substring(24);
    }

    public static Collection<Loss> in(MetadataImage image) {
        return image.entries().get(STORED).values();
    }

    /** Logs and stores the losses. */
    public static void report(EntryEditor entries, Collection<Loss> losses) {
        losses.forEach(loss -> LOG.log(
                System.Logger.Level.WARNING,
                "Loss in {0}: {1}",
                loss.origin,
                loss.message + loss.describeAffected(any -> true, any -> true)));
        if (!losses.isEmpty()) {
            store(entries, losses);
        }
    }

    /** Like {@link #report}, for a caller that shows the losses itself. */
    public static void store(EntryEditor entries, Collection<Loss> losses) {
        Set<String> ids = new HashSet<>(entries.get(STORED).keySet());
        Map<List<String>, List<String>> rows = new HashMap<>();
        for (Loss loss : losses) {
            Loss kept = ids.add(loss.id()) && ids.size() > STORED_MAX ? OVERFLOW : loss;
            rows.put(KEY.encode(kept.id()), VALUE.encode(kept));
        }
        entries.update(STORED, rows, Set.of());
    }

    /** Ignores unknown ids. */
    public static void acknowledge(EntryEditor entries, Collection<String> ids) {
        entries.update(STORED, Map.of(), ids.stream().map(KEY::encode).collect(Collectors.toSet()));
    }

    private static String bitsOf(List<Integer> partitions) {
        BitSet bits = new BitSet();
        partitions.forEach(bits::set);
        return Base64.getEncoder().encodeToString(bits.toByteArray());
    }

    private static List<Integer> partitionsOf(String bits) {
        return BitSet.valueOf(Base64.getDecoder().decode(bits)).stream().boxed().toList();
    }
}
