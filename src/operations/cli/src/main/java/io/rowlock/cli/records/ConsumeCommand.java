package io.rowlock.cli.records;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.Position;
import io.rowlock.admin.Topics;
import io.rowlock.cli.registry.Registry;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.session.ClientSession;
import io.rowlock.cli.session.Connection;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.client.Consumer;
import io.rowlock.client.ConsumerConfig;
import io.rowlock.client.GroupConfig;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.IsolationLevel;
import io.rowlock.client.NotAssignedException;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.OffsetReset;
import io.rowlock.client.StartOffset;
import io.rowlock.client.Subscription;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.share.AcquiredRecord;
import io.rowlock.client.share.ShareConsumer;
import io.rowlock.client.share.ShareConsumerConfig;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rowlock consume}. */
@RegisterForReflection
@Command(name = "consume", description = "Print the records of a topic.")
public final class ConsumeCommand extends ClientCommand implements Callable<Integer> {

    private static final int BATCH_RECORDS_MAX = 10_000;
    private static final int QUEUE_RECORDS_MAX = 100;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    @Parameters(paramLabel = "TOPIC", description = "The topic.")
    String topic = "";

    @Option(
            names = {"-o", "--from", "--offset"},
            paramLabel = "POSITION",
            description = "Where to start: " + Position.LOCAL_SYNTAX + ". Default: earliest.")
    String from = "earliest";

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "NUMBER",
            split = ",",
            description = "Read only these partitions.")
    @Nullable
    List<Integer> indexes;

    @Option(
            names = {"-g", "--group"},
            paramLabel = "GROUP",
            description = "Join this group, start at its offsets, and commit the printed records.")
    @Nullable
    String group;

    @Option(
            names = "--queue",
            paramLabel = "GROUP",
            description = "Join this share group, and accept the printed records.")
    @Nullable
    String shareGroup;

    @Option(
            names = {"-e", "--exit"},
            description = "Exit at the current end of the topic, instead of waiting for records.")
    boolean exitAtEnd;

    @Option(
            names = {"-n", "--max-records", "--num"},
            paramLabel = "COUNT",
            description = "Exit after this many records.")
    long recordsMax = Long.MAX_VALUE;

    @Option(
            names = {"-f", "--format"},
            paramLabel = "PATTERN",
            description = RecordFormat.FIELDS + ". Default: '%%s\\n'.")
    @Nullable
    String format;

    @Option(
            names = "--read-committed",
            description = "Skip aborted transactions, which is the default, and wait for open ones even with --exit.")
    boolean readCommitted;

    @Option(names = "--read-uncommitted", description = "Also print the records of open and aborted transactions.")
    boolean readUncommitted;

    @Option(
            names = {"-d", "--decode", "--use-schema-registry"},
            description = "Print the keys and values that have a schema as JSON, also to a pipe or file.")
    boolean decode;

    @Option(names = "--raw", description = "Do not decode, even at a terminal.")
    boolean raw;

    public ConsumeCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        return runInterruptibly(this::consume);
    }

    private void consume(ClientSession session) {
        Position start = Position.parseLocal("--from", from, ZoneId.systemDefault());
        checkOptions(start);
        RecordFormat pattern = new RecordFormat(Objects.requireNonNullElse(format, "%s\\n"), terminal.isInteractive());
        Function<IncomingRecord, PrintedRecord> decoder = decoder(session.connection());
        List<Topics.Partition> partitions = Topics.select(topic, Topics.of(session, topic), indexes);
        if (shareGroup != null) {
            work(session, shareGroup, start, batch -> print(batch, decoder, pattern));
            return;
        }
        TopicEnd end = exitAtEnd ? new TopicEnd(session, partitions, !readCommitted && !readUncommitted) : null;
        Consumer consumer = open(session, start, partitions);
        try (ClientWarnings warnings = ClientWarnings.printTo(terminal)) {
            BatchQueue<IncomingRecord> queue = new BatchQueue<>();
            consumer.batches(BATCH_RECORDS_MAX).subscribe(queue);
            queue.request();
            long left = recordsMax;
            while (true) {
                List<IncomingRecord> batch = queue.poll().stream().limit(left).toList();
                if (print(batch, decoder, pattern)) {
                    commit(consumer, batch);
                }
                left -= batch.size();
                // Positions come first: they also cover a batch that is still in the queue.
                if (left == 0
                        || (end != null && end.isReached(ends -> hasReached(consumer, ends) && queue.isEmpty()))) {
                    return;
                }
                if (!batch.isEmpty()) {
                    queue.request();
                }
            }
        } finally {
            AdminSession.await(consumer.close(CLOSE_TIMEOUT), "close the consumer");
        }
    }

    private void work(ClientSession session, String id, Position start, Predicate<List<IncomingRecord>> printer) {
        int held = (int) Math.min(recordsMax, QUEUE_RECORDS_MAX);
        ShareConsumer worker = session.client()
                .shareConsumer(
                        ShareConsumerConfig.inGroup(id)
                                .withAcquiredMax(held)
                                .withIsolationLevel(isolationLevel())
                                .withAutoOffsetReset(
                                        start.equals(Position.LATEST) ? OffsetReset.LATEST : OffsetReset.EARLIEST),
                        List.of(topic));
        try (ClientWarnings warnings = ClientWarnings.printTo(terminal)) {
            BatchQueue<AcquiredRecord> queue = new BatchQueue<>();
            worker.batches(held).subscribe(queue);
            queue.request();
            for (long left = recordsMax; left > 0; ) {
                List<AcquiredRecord> all = queue.poll();
                List<AcquiredRecord> batch = all.stream().limit(left).toList();
                boolean wasRead =
                        printer.test(batch.stream().map(AcquiredRecord::record).toList());
                all.stream()
                        .map(each -> (wasRead && batch.contains(each) ? each.accept() : each.release())
                                .subscribeAsCompletionStage())
                        .toList()
                        .forEach(result -> AdminSession.await(result, "acknowledge a record"));
                left -= batch.size();
                if (!batch.isEmpty() && left > 0) {
                    queue.request();
                }
            }
        } finally {
            AdminSession.await(worker.close(Duration.ZERO), "close the consumer");
        }
    }

    private IsolationLevel isolationLevel() {
        return readUncommitted ? IsolationLevel.READ_UNCOMMITTED : IsolationLevel.READ_COMMITTED;
    }

    private void checkOptions(Position start) {
        boolean isAtAnEnd = start.equals(Position.EARLIEST) || start.equals(Position.LATEST);
        if (shareGroup != null
                && (shareGroup.isEmpty() || group != null || indexes != null || exitAtEnd || !isAtAnEnd)) {
            throw CommandException.usage(
                    "--queue needs a name, and starts at earliest or latest. It takes none of --group, --partition and --exit.");
        }
        if (recordsMax < 1) {
            throw CommandException.usage("--max-records is " + recordsMax + ": write a number of 1 or more.");
        }
        if (format != null && output().isJson()) {
            throw CommandException.usage("Pass only one of --format and --json.");
        }
        if (readCommitted && readUncommitted) {
            throw CommandException.usage("Pass only one of --read-committed and --read-uncommitted.");
        }
        if (decode && raw) {
            throw CommandException.usage("Pass only one of --decode and --raw.");
        }
        if (group != null && (group.isEmpty() || indexes != null)) {
            throw CommandException.usage("--group needs a name, and cannot be combined with --partition.");
        }
        if (group != null && !isAtAnEnd) {
            throw CommandException.usage(
                    "With --group, --from is earliest or latest. For another start, use rowlock group reset-offsets.");
        }
    }

    private Consumer open(ClientSession session, Position start, List<Topics.Partition> partitions) {
        ConsumerConfig config = ConsumerConfig.defaults()
                .withApiTimeout(session.timeout())
                .withIsolationLevel(isolationLevel())
                .withAutoOffsetReset(start.equals(Position.LATEST) ? OffsetReset.LATEST : OffsetReset.EARLIEST);
        if (group == null) {
            Map<TopicPartition, StartOffset> starts = new HashMap<>();
            Map<TopicPartition, Offsets.Range> ranges = Offsets.allRanges(session, partitions);
            if (start.isBeyond(ranges.values())) {
                long end = ranges.values().stream()
                        .mapToLong(Offsets.Range::end)
                        .max()
                        .orElse(0);
                throw CommandException.failed(
                        "No partition has reached offset " + start.value() + ": the highest end offset is " + end
                                + ". Write latest for the end, or a time as in 2026-01-31T08:00:00Z.");
            }
            if (start.isDeleted(ranges.values())) {
                terminal.note("Offset " + start.value()
                        + " has been deleted in a partition, which starts at its first record.");
            }
            start.resolve(session, partitions).forEach((id, offset) -> starts.put(id, StartOffset.at(offset)));
            return session.client().consumer(config, Subscription.partitions(starts));
        }
        return session.client()
                .consumer(
                        config.withGroup(GroupConfig.of(group)).withCommitsResets(true),
                        Subscription.topics(List.of(topic)));
    }

    private Function<IncomingRecord, PrintedRecord> decoder(Connection connection) {
        if (decode) {
            return new RecordDecoder(new Registry(connection), terminal)::decode;
        }
        return raw ? PrintedRecord::raw : new DefaultDecoder(connection, terminal)::decode;
    }

    /** Returns whether a group may treat the records as read. */
    private boolean print(
            List<IncomingRecord> batch, Function<IncomingRecord, PrintedRecord> decoder, RecordFormat pattern) {
        boolean json = output().isJson();
        for (IncomingRecord each : batch) {
            PrintedRecord record = decoder.apply(each);
            if (json) {
                RecordJson.format(record).printJson(terminal);
            } else {
                pattern.print(record, terminal);
            }
        }
        if (batch.isEmpty() || (group == null && shareGroup == null)) {
            terminal.flush();
            return true;
        }
        boolean wasRead = terminal.flushToReader();
        if (!wasRead) {
            terminal.note("The pipe's reader has not taken the last records, so they may be delivered again.");
        }
        return wasRead;
    }

    private void commit(Consumer consumer, List<IncomingRecord> batch) {
        if (group == null || batch.isEmpty()) {
            return;
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        batch.forEach(record -> offsets.put(record.topicPartition(), OffsetAndMetadata.after(record)));
        Uni<Void> committed = consumer.commit(offsets)
                .onFailure(NotAssignedException.class)
                .invoke(() -> terminal.note("The group has rebalanced, so the last records may be delivered again."))
                .onFailure(NotAssignedException.class)
                .recoverWithNull();
        AdminSession.await(committed, "commit the offsets of the group " + group);
    }

    /** A member without partitions is done when the other members have committed the ends. */
    private boolean hasReached(Consumer consumer, Map<TopicPartition, Long> ends) {
        Set<TopicPartition> assigned = consumer.assignment();
        if (assigned.isEmpty() && group != null) {
            Map<TopicPartition, OffsetAndMetadata> committed =
                    AdminSession.await(consumer.committed(ends.keySet()), "get the offsets of the group " + group);
            return ends.entrySet().stream()
                    .allMatch(end -> committed
                                    .getOrDefault(end.getKey(), OffsetAndMetadata.of(0))
                                    .offset()
                            >= end.getValue());
        }
        Map<TopicPartition, Long> positions = AdminSession.await(consumer.positions(), "consume");
        return !assigned.isEmpty()
                && assigned.stream().allMatch(id -> positions.getOrDefault(id, -1L) >= ends.getOrDefault(id, 0L));
    }
}
