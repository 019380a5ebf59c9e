package io.rowlock.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Configs;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.Topics;
import io.rowlock.cli.session.ClientSession;
import io.rowlock.cli.terminal.Confirmation;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.client.Consumer;
import io.rowlock.client.ConsumerConfig;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.IsolationLevel;
import io.rowlock.client.OffsetReset;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.Producer;
import io.rowlock.client.ProducerConfig;
import io.rowlock.client.SentRecord;
import io.rowlock.client.StartOffset;
import io.rowlock.client.Subscription;
import io.rowlock.client.TopicPartition;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The arguments of {@code topic delete-key}, and its steps. It reads the whole topic, because clients partition keys differently, and
 * added partitions move them.
 */
@RegisterForReflection
public final class KeyDeletion {

    private static final int BATCH_RECORDS_MAX = 10_000;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);

    @Parameters(index = "0", paramLabel = "TOPIC", description = "A compacted topic.")
    String topic = "";

    @Parameters(index = "1", paramLabel = "KEY", description = "The key, as text.")
    String key = "";

    @Option(
            names = "--base64",
            description = "KEY is in Base64, as consume --raw --json prints a key that is not text.")
    boolean base64;

    @Option(names = "--dry-run", description = "Print the partitions that have the key, and change nothing.")
    boolean dryRun;

    public void run(ClientSession session, Terminal terminal, Output output, Confirmation confirmation) {
        byte[] bytes = keyBytes();
        List<Topics.Partition> partitions = Topics.of(session, topic);
        checkCompaction(Configs.ofTopic(session, topic).values(), topic, terminal);
        Map<Integer, Long> found = search(session, partitions, bytes, terminal);
        if (found.isEmpty()) {
            throw CommandException.failed(
                    "No partition of " + topic + " has a value for this key, so nothing was changed.");
        }
        List<Row> rows = found.entrySet().stream()
                .map(each -> new Row().with("partition", each.getKey()).with("values", each.getValue()))
                .toList();
        if (!dryRun) {
            confirmation.require(terminal, rows, "Delete these values of the key from " + topic + "?");
            Producer producer =
                    session.client().producer(ProducerConfig.defaults().withDeliveryTimeout(session.timeout()));
            for (int partition : found.keySet()) {
                SentRecord sent = AdminSession.await(
                        producer.send(new OutgoingRecord(topic, partition, null, bytes, null, List.of())),
                        "write the tombstone to partition " + partition);
                terminal.note("Wrote a tombstone to partition " + partition + " at offset " + sent.offset() + ".");
            }
        }
        output.table(rows, "");
    }

    private byte[] keyBytes() {
        try {
            return base64 ? Base64.getDecoder().decode(key) : key.getBytes(UTF_8);
        } catch (IllegalArgumentException e) {
            throw new CommandException(CommandException.Reason.USAGE, "KEY is not Base64: " + e.getMessage() + ".", e);
        }
    }

    private static void checkCompaction(Map<String, String> settings, String topic, Terminal terminal) {
        if (!settings.getOrDefault("cleanup.policy", "").contains("compact")) {
            throw CommandException.failed("The topic " + topic
                    + " is not compacted, so a tombstone would delete nothing. See rowlock topic trim.");
        }
        if (Long.toString(Long.MAX_VALUE).equals(settings.get("max.compaction.lag.ms"))) {
            terminal.note(
                    "The topic's max.compaction.lag.ms is unlimited, so its log may keep the deleted values for ever.");
        }
    }

    /** Counts the key's values in each partition, including those of open and aborted transactions. */
    private static Map<Integer, Long> search(
            ClientSession session, List<Topics.Partition> partitions, byte[] key, Terminal terminal) {
        Map<TopicPartition, Offsets.Range> ranges = Offsets.allRanges(session, partitions);
        Map<TopicPartition, StartOffset> starts = new HashMap<>();
        ranges.forEach((id, range) -> starts.put(id, StartOffset.at(range.start())));
        ConsumerConfig config = ConsumerConfig.defaults()
                .withApiTimeout(session.timeout())
                .withIsolationLevel(IsolationLevel.READ_UNCOMMITTED)
                .withAutoOffsetReset(OffsetReset.EARLIEST);
        Consumer consumer = session.client().consumer(config, Subscription.partitions(starts));
        Map<Integer, Long> found = new TreeMap<>();
        long nextReport = System.nanoTime() + REPORT_INTERVAL.toNanos();
        try (ClientWarnings warnings = ClientWarnings.printTo(terminal)) {
            BatchQueue<IncomingRecord> queue = new BatchQueue<>();
            consumer.batches(BATCH_RECORDS_MAX).subscribe(queue);
            queue.request();
            while (true) {
                List<IncomingRecord> batch = queue.poll();
                batch.stream()
                        .filter(record -> record.value() != null && Arrays.equals(record.key(), key))
                        .forEach(record -> found.merge(record.partition(), 1L, Long::sum));
                // Positions come first: they also cover a batch that is still in the queue.
                long left = unread(consumer, ranges);
                if (left == 0 && queue.isEmpty()) {
                    return found;
                }
                if (System.nanoTime() - nextReport > 0) {
                    terminal.note("Up to " + Output.count(left, "record") + " left to search.");
                    nextReport = System.nanoTime() + REPORT_INTERVAL.toNanos();
                }
                if (!batch.isEmpty()) {
                    queue.request();
                }
            }
        } finally {
            AdminSession.await(consumer.close(CLOSE_TIMEOUT), "close the consumer");
        }
    }

    private static long unread(Consumer consumer, Map<TopicPartition, Offsets.Range> ranges) {
        Map<TopicPartition, Long> positions = AdminSession.await(consumer.positions(), "search the topic");
        return ranges.entrySet().stream()
                .mapToLong(each -> Math.max(
                        0,
                        each.getValue().end()
                                - positions.getOrDefault(
                                        each.getKey(), each.getValue().start())))
                .sum();
    }
}
