package io.rowlock.bench.micro;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.rowlock.bench.client.ManyConnections;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.LogView;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.ReadResult.FetchSlice;
import io.rowlock.log.StageResult;
import io.rowlock.log.SyncRequest;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.net.BoundedLog;
import io.rowlock.net.ConnectionLimits;
import io.rowlock.net.ConnectionResources;
import io.rowlock.net.MemoryBudget;
import io.rowlock.net.server.Exchange;
import io.rowlock.net.server.ServerConnection;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.Headers;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.RequestHeader;
import io.rowlock.protocol.record.BatchValidation;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.RecordBatchValidator;
import io.rowlock.protocol.record.RecordContentValidator;
import io.rowlock.protocol.record.TimestampBounds;
import io.rowlock.protocol.record.TimestampType;
import io.rowlock.systemtest.process.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** JMH benchmarks of the single steps of a produce and a fetch, for a request with one batch of 15 records of 1 KiB. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(2)
public class HotPathBenchmark {
    public static final String USAGE = """
            pieces            measures the single steps of a produce and a fetch with JMH; -h lists its options
              -prof gc        also measures allocation
            """;

    /** A request as a stock client sends it, and what is in it. */
    @State(Scope.Thread)
    public static class Request {
        private final ByteBuf bytes = Unpooled.directBuffer()
                .writeBytes(ManyConnections.request("pieces").duplicate());
        private final ByteBuf batch = Unpooled.directBuffer().writeBytes(batchOf(read(bytes)));
        private final RecordContentValidator records = new RecordContentValidator(
                1 << 20, new TimestampBounds(TimestampType.CREATE_TIME, Long.MAX_VALUE, Long.MAX_VALUE), false, null);
        private final EmbeddedChannel channel = new EmbeddedChannel();
        private long handled;

        /** A connection that takes requests and does nothing with them. */
        public Request() {
            ConnectionResources resources = new ConnectionResources(
                    ConnectionLimits.defaults(),
                    new MemoryBudget(1 << 30),
                    PooledByteBufAllocator.DEFAULT,
                    new BoundedLog(
                            System.getLogger(HotPathBenchmark.class.getName()),
                            new SystemClock(),
                            1,
                            Duration.ofSeconds(1)));
            channel.pipeline().addLast(new ServerConnection(channel, resources, connection -> this::handle));
        }

        private void handle(Exchange exchange) {
            handled++;
            exchange.completeWithoutResponse();
        }
    }

    /** An uncompressed batch of 150 records of 100 bytes. */
    @State(Scope.Thread)
    public static class SmallRecords {
        private final ByteBuf batch;

        /** Builds it in direct memory, like a received one. */
        public SmallRecords() {
            RecordBatchBuilder builder = new RecordBatchBuilder(CompressionType.NONE);
            for (int i = 0; i < 150; i++) {
                builder.add(1, null, new byte[100]);
            }
            batch = Unpooled.directBuffer().writeBytes(builder.build());
        }
    }

    /** A log that is written to, from its beginning in each iteration. */
    @State(Scope.Thread)
    public static class Log {
        private final Path root;
        private final LogDirectory directory;
        final PartitionLog log;

        /** Opens it in a directory of its own. */
        public Log() {
            try {
                root = Files.createTempDirectory("rowlock-pieces");
                directory = LogDirectory.open(
                        new LogEnvironment(new RealDisk(), new SystemClock(), new SystemRandom()), root);
                log = directory.openLog(
                        new TopicPartition("pieces", 0),
                        new UUID(1, 1),
                        new LogConfig(1 << 30, Long.MAX_VALUE, 0, 4096, 10 << 20, TimestampType.CREATE_TIME),
                        new ProducerStateConfig(60_000, 100));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot open a log", e);
            }
        }

        @Setup(Level.Iteration)
        public void startOver() throws IOException {
            log.truncateFullyAndStartAt(0);
        }

        @TearDown
        public void remove() throws IOException {
            log.close(false);
            directory.close();
            ServerProcess.deleteTree(root);
        }

        void append(ByteBuf batch) throws IOException {
            StageResult staged = log.stage(batch, 1, AppendOrigin.CLIENT);
            if (!(staged instanceof StageResult.Staged)) {
                throw new IOException("not staged but " + staged);
            }
            log.write();
        }
    }

    /** A log of 2,000 batches in one segment, of which another offset is asked for each time. */
    @State(Scope.Thread)
    public static class FullLog extends Log {
        private static final int BATCHES = 2_000;

        private final SplittableRandom random = new SplittableRandom(1);

        @Override
        @Setup(Level.Iteration)
        public void startOver() throws IOException {
            super.startOver();
            Request request = new Request();
            for (int i = 0; i < BATCHES; i++) {
                append(request.batch);
            }
        }

        private long offset() {
            return random.nextInt(BATCHES * ManyConnections.BATCH_RECORDS);
        }
    }

    private static ProduceRequest read(ByteBuf bytes) {
        ByteBuf frame = bytes.slice(4, bytes.readableBytes() - 4);
        RequestHeader header = Headers.readRequestHeader(frame, ApiKey.PRODUCE);
        return ProduceRequest.read(frame, header.requestApiVersion());
    }

    private static ByteBuf batchOf(ProduceRequest request) {
        return ((BufferRecords) Objects.requireNonNull(
                        request.topicData().get(0).partitionData().get(0).records()))
                .buffer();
    }

    /** Extracts a request frame from the received bytes, and dispatches it. */
    @Benchmark
    public long frame(Request request) {
        request.channel.writeInbound(request.bytes.retainedDuplicate());
        return request.handled;
    }

    /** Read its header and its body. */
    @Benchmark
    public ProduceRequest decode(Request request) {
        return read(request.bytes);
    }

    /** Check the batch in it: its header and its CRC. */
    @Benchmark
    public BatchValidation validate(Request request) {
        return new RecordBatchValidator(1 << 20).validate(request.batch);
    }

    /** Walk the records of the batch. */
    @Benchmark
    public boolean walk(Request request) {
        return request.records.acceptInPlace(new RecordBatch(request.batch), 0, false);
    }

    /** The same for small records. */
    @Benchmark
    public boolean walkSmall(Request request, SmallRecords small) {
        return request.records.acceptInPlace(new RecordBatch(small.batch), 0, false);
    }

    /** Write the batch to a log. */
    @Benchmark
    public LogView append(Request request, Log log) throws IOException {
        log.append(request.batch);
        return log.log.view();
    }

    /** Writes the batch to a log, and syncs it. */
    @Benchmark
    public long sync(Request request, Log log) throws IOException {
        log.append(request.batch);
        SyncRequest sync = Objects.requireNonNull(log.log.durability().captureSync());
        sync.run();
        return log.log.durability().completeSync(sync, null);
    }

    /** Find where an offset is, in the index of the segment that is written to. */
    @Benchmark
    public boolean index(FullLog log) {
        return log.log.view().isHot(log.offset());
    }

    /** Finds the file region for a fetch of 1 MiB from an offset. */
    @Benchmark
    public int fetchPlan(FullLog log) throws IOException {
        FetchSlice slice =
                (FetchSlice) log.log.reads().read(log.log.view(), log.offset(), Long.MAX_VALUE, 1 << 20, true);
        int bytes = slice.records().sizeInBytes();
        slice.records().release();
        return bytes;
    }
}
