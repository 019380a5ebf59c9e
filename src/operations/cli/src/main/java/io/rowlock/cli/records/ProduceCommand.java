package io.rowlock.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Topics;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.session.ClientSession;
import io.rowlock.cli.terminal.LineReader;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.Producer;
import io.rowlock.client.ProducerConfig;
import io.rowlock.client.RecordHeader;
import io.rowlock.client.SentRecord;
import io.rowlock.protocol.record.CompressionType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rowlock produce}. */
@RegisterForReflection
@Command(name = "produce", description = "Write each line of a file or of standard input as a record.")
public final class ProduceCommand extends ClientCommand implements Callable<Integer> {

    private static final int PENDING_RECORDS_MAX = 20_000;
    private static final int LINES_MAX = 1_000;
    private static final long PENDING_BYTES_MAX = 16 << 20;
    private static final int ATTEMPTS_BEFORE_NOTE = 20;

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic.")
    String topic = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "Default: standard input.")
    String file = Terminal.STANDARD_INPUT;

    @Option(
            names = {"-k", "--key"},
            paramLabel = "TEXT",
            description = "The key of all records.")
    @Nullable
    String key;

    @Option(
            names = {"-K", "--key-separator"},
            paramLabel = "TEXT",
            description = "Split each line into key and value at the first such text. \\t is a tab.")
    @Nullable
    String separator;

    @Option(names = "--from-json", description = "Read lines as consume --json prints them.")
    boolean fromJson;

    @Option(
            names = "--csv",
            description = "Write each row of a CSV file as a JSON object. The first row names the fields.")
    boolean csv;

    @Option(names = "--key-column", paramLabel = "NAME", description = "With --csv, the column that has the key.")
    @Nullable
    String keyColumn;

    @Option(names = "--keep-partitions", description = "With --from-json, write to the partition that each line names.")
    boolean keepsPartitions;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "NAME=VALUE",
            description = "A header of all records; repeatable.")
    Map<String, String> headers = new LinkedHashMap<>();

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "NUMBER",
            description = "Default: the key selects the partition.")
    @Nullable
    Integer partition;

    @Option(
            names = {"-z", "--compression"},
            paramLabel = "CODEC",
            description = "none (default), gzip, snappy, lz4 or zstd.")
    CompressionType compression = CompressionType.NONE;

    @Mixin
    EncodingOptions encoding = new EncodingOptions();

    private record Line(long number, int bytes, OutgoingRecord record) {}

    private record Pending(long line, int bytes, CompletableFuture<SentRecord> result) {}

    /** The lines that were read at once go to the producer together. */
    private final List<Line> unsent = new ArrayList<>();

    private final Deque<Pending> pending = new ArrayDeque<>();
    private long pendingBytes;
    private long acknowledged;

    public ProduceCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        return run(session -> {
            long records = terminal.read(file, lines -> produce(session, lines));
            output().done(
                            new Row().with("topic", topic).with("records", records),
                            "Produced " + Output.count(records, "record") + " to " + topic + ".");
        });
    }

    private boolean isTyped() {
        return file.equals(Terminal.STANDARD_INPUT) && terminal.isInteractive();
    }

    private long produce(ClientSession session, LineReader lines) {
        RecordSource source = open(lines);
        UnaryOperator<OutgoingRecord> encoder = encoding.encoder(session.connection(), topic);
        List<Topics.Partition> partitions = partitions(session);
        Topics.select(topic, partitions, partition == null ? null : List.of(partition));
        PartitionChoice choice = new PartitionChoice(partition, keepsPartitions, partitions.size(), terminal::note);
        Producer producer = session.client()
                .producer(
                        ProducerConfig.defaults().withCompression(compression).withDeliveryTimeout(session.timeout()));
        if (isTyped()) {
            terminal.note("Type one record per line, and end with Ctrl-D.");
        }
        try {
            sendAll(lines, source, producer, record -> complete(encoder.apply(record), choice));
        } catch (CommandException e) {
            if (e.reason() != CommandException.Reason.USAGE) {
                throw e;
            }
            send(producer);
            awaitPending(0);
            throw new CommandException(
                    e.reason(),
                    e.getMessage() + " The lines before it produced " + Output.count(acknowledged, "record") + ".",
                    e);
        }
        awaitPending(0);
        return acknowledged;
    }

    /** Reports a new topic, because its name may be a typing error. */
    private List<Topics.Partition> partitions(AdminSession session) {
        List<Topics.Partition> partitions = Topics.flatten(Topics.existing(session, List.of(topic)));
        if (partitions.isEmpty()) {
            partitions = awaitTopic(session);
            terminal.note("Created the topic " + topic + ", which did not exist.");
        }
        return partitions;
    }

    /** A cluster reports a topic as unknown while it creates it, and also if it never will. */
    private List<Topics.Partition> awaitTopic(AdminSession session) {
        AtomicInteger attempts = new AtomicInteger();
        return session.retrying(() -> {
            List<Topics.Partition> partitions = Topics.createIfAllowed(session, topic);
            if (!partitions.isEmpty()) {
                return partitions;
            }
            if (attempts.incrementAndGet() == ATTEMPTS_BEFORE_NOTE) {
                terminal.note("Waiting for the cluster to create the topic " + topic + ".");
            }
            throw new CommandException(
                    CommandException.Reason.UNAVAILABLE,
                    "The topic " + topic
                            + " does not exist, and the cluster has not created it: see rowlock topic create.",
                    null);
        });
    }

    private void sendAll(
            LineReader lines, RecordSource source, Producer producer, UnaryOperator<OutgoingRecord> finish) {
        int pendingMax = isTyped() ? 0 : PENDING_RECORDS_MAX;
        try {
            for (OutgoingRecord record = source.next(); record != null; record = source.next()) {
                add(lines.number(), record, finish);
                if (!lines.hasBufferedLine() || unsent.size() >= LINES_MAX) {
                    send(producer);
                    awaitPending(pendingMax);
                }
            }
        } catch (IllegalArgumentException e) {
            throw unreadable(lines, e);
        }
        send(producer);
    }

    private void add(long line, OutgoingRecord record, UnaryOperator<OutgoingRecord> finish) {
        try {
            int bytes = length(record.key())
                    + length(record.value())
                    + record.headers().stream()
                            .mapToInt(header -> length(header.value()))
                            .sum();
            unsent.add(new Line(line, bytes, finish.apply(record)));
        } catch (IllegalArgumentException e) {
            if (csv) {
                throw new IllegalArgumentException(
                        e.getMessage() + ". Cells are strings, so use JSON lines for a schema with other types", e);
            }
            if (fromJson || separator != null || !isBlank(record.value())) {
                throw e;
            }
        }
    }

    private static int length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    private static CommandException unreadable(LineReader lines, IllegalArgumentException cause) {
        return new CommandException(
                CommandException.Reason.USAGE,
                "Cannot read line " + lines.number() + ": " + cause.getMessage() + ".",
                cause);
    }

    private void send(Producer producer) {
        Iterator<CompletionStage<SentRecord>> results =
                producer.enqueue(unsent.stream().map(Line::record).toList()).iterator();
        for (Line line : unsent) {
            pending.add(new Pending(line.number(), line.bytes(), results.next().toCompletableFuture()));
            pendingBytes += line.bytes();
        }
        unsent.clear();
    }

    private void awaitPending(int recordsMax) {
        while (!pending.isEmpty()
                && (pending.size() > recordsMax
                        || pendingBytes > PENDING_BYTES_MAX
                        || pending.getFirst().result().isDone())) {
            Pending first = pending.removeFirst();
            if (!first.result().isDone() || first.result().isCompletedExceptionally()) {
                AdminSession.await(first.result(), "produce line " + first.line());
            }
            pendingBytes -= first.bytes();
            acknowledged++;
        }
    }

    private RecordSource open(LineReader lines) {
        if ((key != null ? 1 : 0) + (separator != null ? 1 : 0) + (fromJson ? 1 : 0) + (csv ? 1 : 0) > 1) {
            throw CommandException.usage("Pass only one of --key, --key-separator, --from-json and --csv.");
        }
        if (keyColumn != null && !csv) {
            throw CommandException.usage("--key-column needs --csv.");
        }
        if (keepsPartitions && (!fromJson || partition != null)) {
            throw CommandException.usage(
                    "--keep-partitions needs --from-json, and cannot be combined with --partition.");
        }
        try {
            return csv ? new CsvRecords(lines, topic, keyColumn) : eachLine(lines, parser());
        } catch (IllegalArgumentException e) {
            throw unreadable(lines, e);
        }
    }

    private static RecordSource eachLine(LineReader lines, Function<byte[], OutgoingRecord> parser) {
        return () -> {
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                try {
                    return parser.apply(line);
                } catch (IllegalArgumentException e) {
                    if (!isBlank(line)) {
                        throw e;
                    }
                }
            }
            return null;
        };
    }

    /** A blank line is a valid plain value. In a format with a key or JSON, it is only layout. */
    private static boolean isBlank(byte @Nullable [] line) {
        return line != null && new String(line, UTF_8).matches("[\\h\\v]*");
    }

    private Function<byte[], OutgoingRecord> parser() {
        if (fromJson) {
            RecordJson json = new RecordJson();
            return line -> json.parse(line, topic);
        }
        if (separator == null) {
            byte[] keyBytes = key == null ? null : key.getBytes(UTF_8);
            return line -> new OutgoingRecord(topic, partition, null, keyBytes, line, List.of());
        }
        if (separator.isEmpty()) {
            throw CommandException.usage("--key-separator is empty: write the text between key and value.");
        }
        byte[] between = separator.replace("\\t", "\t").getBytes(UTF_8);
        return line -> split(line, between);
    }

    private OutgoingRecord split(byte[] line, byte[] between) {
        for (int start = 0, end = between.length; end <= line.length; start++, end++) {
            if (Arrays.equals(line, start, end, between, 0, between.length)) {
                return new OutgoingRecord(
                        topic,
                        partition,
                        null,
                        Arrays.copyOf(line, start),
                        Arrays.copyOfRange(line, end, line.length),
                        List.of());
            }
        }
        throw new IllegalArgumentException("it has no key separator '" + separator + "'");
    }

    private OutgoingRecord complete(OutgoingRecord record, PartitionChoice choice) {
        List<RecordHeader> all = new ArrayList<>(record.headers());
        headers.forEach((name, value) -> all.add(new RecordHeader(name, value.getBytes(UTF_8))));
        return new OutgoingRecord(
                topic, choice.of(record), record.timestampMillis(), record.key(), record.value(), all);
    }
}
