package io.rowlock.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.erasure.DeletionState;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.DeleteRecordsResponse;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks invariant 17 for {@code v_deletion}. A client deletes values with tombstones and trims, under faults. No file and no object may
 * have a value that was deleted before the reported time. In the end all deletions are final, and all other values remain.
 */
public final class ErasureSimulation extends SeededSimulation {
    static final int RULE = 17;
    static final String REPEAT_TRIMS = "Repeat the latest trims of tiered topics";

    /** An operator who restores a disk brings its records back, and unsynced tombstones may be lost. */
    private static final Set<String> UNDOING_FAULTS = Set.of("older copy of a disk", "other durability");

    private static final Pattern VALUE = Pattern.compile("<value \\d+>");
    private static final Pattern LEFTOVER = Pattern.compile("unused directory (\\S+) on node (\\d)");
    static final List<Map<String, String>> CONFIGS = List.of(
            Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "2000", "delete.retention.ms", "20000"),
            Map.of("cleanup.policy", "compact,delete", "max.compaction.lag.ms", "3000"),
            Map.of(),
            BackupSimulation.TIERED);

    @Override
    public EventCounts run(long seed) {
        try {
            return new Run(seed).run(CONFIGS.get(Math.floorMod(seed, CONFIGS.size())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record Deletion(String scope, long atMillis) {}

    /** Two values that were acknowledged at one offset, so that one of them is lost. */
    private record Reuse(long offset, List<String> values) {}

    private static final class Run extends BackupScenarios {
        private static final int FAULT_STEPS = 120;
        private static final int CALM_STEPS_MAX = 400;

        private final SimRandom random = world.chanceOf("erasure");
        private final SimClient client = new SimClient(world, "client", 3, cluster.topic);

        /** The acknowledged values that no request has tried to delete, by offset. */
        private final NavigableMap<Long, String> live = new TreeMap<>();

        private final List<Reuse> reuses = new ArrayList<>();
        private final Map<String, Deletion> deleted = new HashMap<>();
        private Map<String, DeletionState> states = Map.of();
        private final Map<String, Long> sentMillis = new HashMap<>();

        /** By the offset of a trim, the last time at which the cluster may have executed it. */
        private final NavigableMap<Long, Long> trimMillis = new TreeMap<>();

        /** By trimmed value, whether the store and the leader's process may both have lost its trim. */
        private final Map<String, BooleanSupplier> forgotten = new HashMap<>();

        private boolean tiered;
        private int written;

        Run(long seed) {
            super(seed);
            world.settings.put("log.erasure.interval.ms", "1000");
            // With the 16 generations, this exceeds the delay of a late write.
            bucket.retention = Duration.ofSeconds(8);
        }

        EventCounts run(Map<String, String> configs) throws IOException {
            start(with(configs, "file.delete.delay.ms", Integer.toString(random.nextInt(4_000))));
            tiered = configs.equals(BackupSimulation.TIERED);
            String policy = configs.getOrDefault("cleanup.policy", "delete");
            // With all kinds at once, no round would end before the faults do.
            Faults faults = new Faults(
                    cluster,
                    Stream.concat(Faults.KINDS.stream(), bucket.faults().stream())
                            .filter(kind -> !UNDOING_FAULTS.contains(kind.name()) && random.chance(250))
                            .toList());
            faults.begin();
            for (int i = 0; i < FAULT_STEPS; i++) {
                write();
                if (!live.isEmpty() && policy.contains("compact") && random.chance(300)) {
                    writeTombstone();
                } else if (!live.isEmpty() && policy.contains("delete") && random.chance(100)) {
                    trim();
                }
                step();
            }
            faults.end();
            awaitFinal(policy.contains("compact") ? 3 : 2);
            reuses.forEach(this::requireReportedLoss);
            live.entrySet().removeIf(each -> mayBeGone(each.getKey(), each.getValue()));
            assertThat(values(keys(local()).toString())).as("in the log").containsAll(live.values());
            assertThat(values(keys(backup()).toString())).as("in the backup").containsAll(live.values());
            if (!cluster.wasGivenUp(0)) {
                deleted.values()
                        .forEach(each -> world.events.count(
                                each.scope().equals(DeletionState.TRIMS) ? "final trims" : "final tombstones"));
            }
            return world.events;
        }

        private void requireReportedLoss(Reuse reuse) {
            if (reuse.values().stream()
                    .noneMatch(value -> cluster.losses.excuses(
                            0, Objects.requireNonNull(sentMillis.get(value)), reuse.offset(), value))) {
                throw new ClientHistory.Violation(RULE, "no reported loss explains " + reuse);
            }
        }

        /** After an unclean election, a trim at an offset of the former history also deletes the new records that exist by then. */
        private boolean mayBeGone(long offset, String value) {
            long sent = Objects.requireNonNull(sentMillis.get(value));
            return cluster.losses.excuses(0, sent, offset, value)
                    || (cluster.wasGivenUp(0)
                            && trimMillis.tailMap(offset, false).values().stream()
                                    .anyMatch(millis -> millis >= sent));
        }

        private void awaitFinal(int scopes) throws IOException {
            long end = world.clock.wallMillis();
            for (int i = 0;
                    states.values().stream()
                                    .filter(state -> state.finalBefore() > end)
                                    .count()
                            < scopes;
                    i++) {
                if (i > CALM_STEPS_MAX) {
                    throw new ClientHistory.Violation(
                            18, "deletions do not become final: " + states + BackupState.in(cluster.image()) + cluster);
                }
                cluster.nodes.forEach(SimNode::start);
                cluster.electUncleanly();
                for (MatchResult leftover :
                        LEFTOVER.matcher(states.toString()).results().toList()) {
                    StoredBytes.remove(cluster.node(Integer.parseInt(leftover.group(2))), leftover.group(1));
                }
                step();
            }
        }

        private void write() {
            List<String> values =
                    Stream.generate(() -> "<value " + written++ + ">").limit(2).toList();
            RecordBatchBuilder batch = new RecordBatchBuilder(CompressionType.NONE);
            values.forEach(
                    value -> batch.add(world.clock.wallMillis(), keyOf(value), value.getBytes(StandardCharsets.UTF_8)));
            values.forEach(value -> sentMillis.put(value, world.nowMillis()));
            append(batch, offset -> values.forEach(value -> onAcknowledged(offset + values.indexOf(value), value)));
        }

        private void onAcknowledged(long offset, String value) {
            String other = live.put(offset, value);
            if (other != null) {
                reuses.add(new Reuse(offset, List.of(other, value)));
            }
        }

        private static byte[] keyOf(String value) {
            return value.replace("value", "key").getBytes(StandardCharsets.UTF_8);
        }

        private long anyLiveOffset() {
            return List.copyOf(live.keySet()).get(random.nextInt(live.size()));
        }

        private void writeTombstone() {
            String value = Objects.requireNonNull(live.remove(anyLiveOffset()));
            append(
                    new RecordBatchBuilder(CompressionType.NONE).add(world.clock.wallMillis(), keyOf(value), null),
                    offset ->
                            deleted.put(value, new Deletion(cluster.topic.id().toString(), world.clock.wallMillis())));
        }

        private void trim() {
            long before = Math.min(anyLiveOffset(), anyLiveOffset()) + 1;
            List<String> values = List.copyOf(live.headMap(before).values());
            live.headMap(before).clear();
            trimMillis.put(before, Long.MAX_VALUE);
            long sent = world.nowMillis();
            SimNode leader = cluster.node(leaderId());
            client.ask(
                    leaderId(),
                    ApiKey.DELETE_RECORDS,
                    2,
                    SimSite.trimRequest(cluster.topic.name(), before),
                    response -> {
                        if (response != null) {
                            trimMillis.put(before, world.nowMillis());
                        }
                        if (response instanceof DeleteRecordsResponse done
                                && done.topics().get(0).partitions().get(0).errorCode() == 0) {
                            values.forEach(value ->
                                    deleted.put(value, new Deletion(DeletionState.TRIMS, world.clock.wallMillis())));
                            long acknowledged = world.nowMillis();
                            SimBrokerProcess run = leader.run();
                            values.forEach(value -> forgotten.put(
                                    value,
                                    () -> world.restores.mayHaveLost(sent, acknowledged)
                                            && (run == null || run.process().isDead())));
                        }
                    });
        }

        private void append(RecordBatchBuilder batch, LongConsumer acknowledged) {
            client.ask(leaderId(), ApiKey.PRODUCE, 9, produceRequest(batch.build()), response -> {
                if (response instanceof ProduceResponse done) {
                    done.responses().get(0).partitionResponses().stream()
                            .filter(each -> each.errorCode() == 0)
                            .forEach(each -> acknowledged.accept(each.baseOffset()));
                }
            });
        }

        private int leaderId() {
            return Math.max(1, cluster.topicInfo().partitions().get(0).leader());
        }

        private void step() {
            world.scheduler.advance(Duration.ofMillis(250));
            world.requireNoFailure();
            cluster.recordIsr();
            Map<String, DeletionState> before = states;
            states = cluster.image().entries().get(DeletionState.STORED);
            if (states.equals(before)) {
                return;
            }
            check("the bucket", StoredBytes.of(bucket), DeletionState::finalBefore);
            for (SimNode node : cluster.nodes) {
                // A power loss can undo the deletion of a file, which the start then repeats.
                PartitionView view = cluster.view(node.id, 0);
                if (view != null && view.status().isOpen()) {
                    check(node.machine(), StoredBytes.of(node), DeletionState::erasedBefore);
                }
            }
        }

        private void check(String place, Map<String, String> contents, ToLongFunction<DeletionState> reported) {
            contents.forEach((name, content) -> values(content).forEach(value -> {
                Deletion deletion = deleted.get(value);
                DeletionState state = deletion == null ? null : states.get(deletion.scope());
                // An unclean election may undo the deletion of an earlier record.
                if (deletion != null
                        && state != null
                        && deletion.atMillis() < reported.applyAsLong(state)
                        && !isTrimReportedLost(value)
                        && !cluster.losses.anySince(0, Objects.requireNonNull(sentMillis.get(value)))) {
                    throw new ClientHistory.Violation(
                            RULE, name + " of " + place + " has " + value + " after " + deletion + " and " + state);
                }
            }));
        }

        /** Simulated nodes have no metadata snapshot, like real ones that are killed before they write it. */
        private boolean isTrimReportedLost(String value) {
            return tiered
                    && forgotten.getOrDefault(value, () -> false).getAsBoolean()
                    && Loss.in(cluster.image()).stream()
                            .anyMatch(loss -> loss.message().contains(REPEAT_TRIMS));
        }

        private static List<String> values(String content) {
            return VALUE.matcher(content).results().map(MatchResult::group).toList();
        }
    }
}
