package io.rowlock.bench.outbox;

import io.rowlock.bench.broker.Build;
import io.rowlock.bench.comparison.Contender;
import io.rowlock.bench.measure.CpuTime;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;

/** The paths through SQL of each build, and then that of Kafka with Debezium. All share one PostgreSQL. */
public final class SqlContenders implements AutoCloseable {

    public static final List<String> SERVICE_MEASURES =
            List.of("records per second", "CPU per record, µs", "of that, PostgreSQL");
    public static final List<String> RELAY_MEASURES =
            List.of("p99, ms", "p50, ms", "CPU per record, µs", "of that, PostgreSQL");
    public static final List<String> QUIET_MEASURES = List.of("one record, ms");

    public static final List<String> FLOOD_MEASURES =
            List.of("sent with the commit, s", "sent during the backlog, s", "the whole backlog, s");

    private static final int PARTITIONS = 6;
    private static final int FLOOD_ROWS = 1_000_000;
    private static final int CALL_ROWS = 100_000;
    private static final int RATE = 1_000;
    private static final int SECONDS = 3;
    private static final Duration QUIET = Duration.ofMinutes(1);

    private final List<Build> builds;
    private final Testbed testbed;
    private final List<Pipeline> pipelines = new ArrayList<>();
    private final Map<Pipeline, Service> services = new LinkedHashMap<>();
    private final List<Load> loads = new ArrayList<>();

    /** @param isDistant whether PostgreSQL is a round trip of 1 ms away, and has a synchronous standby */
    public SqlContenders(List<Build> builds, boolean isDistant) throws IOException {
        this.testbed = new Testbed(PARTITIONS, isDistant);
        this.builds = builds;
    }

    private List<Pipeline> pipelines() throws IOException, SQLException {
        if (pipelines.isEmpty()) {
            builds.forEach(build -> pipelines.add(testbed.rowlock(build)));
            pipelines.add(testbed.debezium());
        }
        return pipelines;
    }

    /** @param index that of a build, or that after the last one for Kafka */
    private Service service(int index, ServiceMode mode) throws IOException, SQLException {
        Pipeline pipeline = pipelines().get(index);
        Service service = services.get(pipeline);
        if (service == null) {
            service = new Service(
                    pipeline, builds.get(index % builds.size()).service().get(), mode);
            services.put(pipeline, service);
        }
        service.switchTo(mode);
        return service;
    }

    /** A service works off a backlog. A run returns the {@link #SERVICE_MEASURES}. */
    public Contender backlog(int index, ServiceMode mode, int payments) throws IOException, SQLException {
        Service service = service(index, mode);
        Pipeline pipeline = pipelines().get(index);
        List<Long> jvms = Stream.concat(Stream.of(service.pid()), pipeline.jvms().stream())
                .toList();
        return new Contender(jvms, () -> {
            CpuMeter cpu = new CpuMeter(pipeline, jvms);
            long begin = System.nanoTime();
            service.book(payments);
            double rate = payments * 1e9 / (System.nanoTime() - begin);
            return new double[] {rate, cpu.micros() / payments, cpu.postgresMicros() / payments};
        });
    }

    /** A run returns the milliseconds from a payment's send to its booking, in an inbox that was idle. */
    public Contender idleInbox(int index) throws IOException, SQLException {
        Service service = service(index, ServiceMode.INBOX);
        Random pauses = new Random(1);
        return new Contender(List.of(), () ->
                new double[] {service.deliveryAfter(Duration.ofMillis(2_000 + pauses.nextInt(500)))});
    }

    /** A run returns the seconds from kill -9 of a service until its second instance has taken over. */
    public Contender takeover(int index) throws IOException, SQLException {
        Service service = service(index, ServiceMode.SINGLE);
        return new Contender(List.of(), () -> new double[] {service.takeOver()});
    }

    /** Single records follow a transaction with a million rows of another topic. A run returns the {@link #FLOOD_MEASURES}. */
    public Contender flood(int index) throws IOException, SQLException {
        Pipeline pipeline = pipelines().get(index);
        return new Contender(pipeline.jvms(), () -> {
            try (Connection connection = pipeline.database().connect();
                    PreparedStatement many = connection.prepareStatement(pipeline.emitMany());
                    PreparedStatement one =
                            connection.prepareStatement("SELECT rowlock.produce('" + Testbed.PROBES + "', 'k', 'v')");
                    Consumer<byte[], byte[]> consumer = pipeline.consumer(Testbed.PROBES)) {
                consumer.seekToEnd(consumer.assignment());
                consumer.assignment().forEach(consumer::position);
                connection.setAutoCommit(false);
                for (int row = 0; row < FLOOD_ROWS; row += CALL_ROWS) {
                    many.setInt(1, row + 1);
                    many.setInt(2, row + CALL_ROWS);
                    many.execute();
                }
                connection.setAutoCommit(true);
                long begin = System.nanoTime();
                double first = secondsToArrive(one, consumer);
                double later = secondsToArrive(one, consumer);
                Wait.await("the outbox is empty")
                        .pollInterval(Duration.ofMillis(500))
                        .until(() -> Pipeline.numbers(
                                        pipeline.database(),
                                        "SELECT id FROM rowlock.outbox WHERE lane = '' ORDER BY id DESC LIMIT 1")
                                .isEmpty());
                return new double[] {first, later, (System.nanoTime() - begin) / 1e9};
            }
        });
    }

    private static double secondsToArrive(PreparedStatement produce, Consumer<?, ?> consumer) throws SQLException {
        long begin = System.nanoTime();
        produce.execute();
        if (consumer.poll(Duration.ofMinutes(5)).isEmpty()) {
            throw new IllegalStateException("A record has not left the outbox");
        }
        return (System.nanoTime() - begin) / 1e9;
    }

    /** An application commits single records at a fixed rate. A run returns the {@link #RELAY_MEASURES}. */
    public List<Contender> relays() throws IOException, SQLException {
        List<Contender> contenders = new ArrayList<>();
        for (Pipeline pipeline : pipelines()) {
            Load load = new Load(pipeline);
            loads.add(load);
            contenders.add(new Contender(pipeline.jvms(), () -> {
                CpuMeter cpu = new CpuMeter(pipeline, pipeline.jvms());
                Load.Result result = load.steady(RATE, SECONDS);
                return new double[] {
                    result.p99Millis(),
                    result.p50Millis(),
                    cpu.micros() / result.records(),
                    cpu.postgresMicros() / result.records()
                };
            }));
        }
        return contenders;
    }

    /** Each service books one payment after a quiet minute. A run returns the {@link #QUIET_MEASURES}. */
    public List<Contender> quietServices() throws IOException, SQLException {
        List<Contender> contenders = new ArrayList<>();
        for (int index = 0; index <= builds.size(); index++) {
            Service service = service(index, index < builds.size() ? ServiceMode.SINGLE : ServiceMode.KAFKA);
            contenders.add(new Contender(List.of(), () -> new double[] {service.latencyAfter(QUIET)}));
        }
        return contenders;
    }

    /** The CPU time since its creation, without the JIT compilers, and without the backends of the other pipelines. */
    private final class CpuMeter {
        private final List<Long> jvms;
        private final List<Long> otherBackends = new ArrayList<>();
        private final double jvmsBefore;
        private final double postgresBefore;

        CpuMeter(Pipeline pipeline, List<Long> jvms) throws SQLException {
            this.jvms = jvms;
            for (Pipeline other : pipelines) {
                if (!other.equals(pipeline)) {
                    otherBackends.addAll(other.lastingBackends());
                }
            }
            jvmsBefore = jvmSeconds();
            postgresBefore = postgresSeconds();
        }

        double micros() {
            return (jvmSeconds() - jvmsBefore) * 1e6 + postgresMicros();
        }

        double postgresMicros() {
            return (postgresSeconds() - postgresBefore) * 1e6;
        }

        private double jvmSeconds() {
            return jvms.stream()
                    .mapToDouble(pid -> CpuTime.ofProcess(pid) - CpuTime.ofCompilers(pid))
                    .sum();
        }

        private double postgresSeconds() {
            return testbed.postgresCpuSeconds()
                    - otherBackends.stream().mapToDouble(CpuTime::ofProcess).sum();
        }
    }

    @Override
    public void close() throws SQLException {
        try (Testbed closing = testbed) {
            services.values().forEach(Service::close);
            for (Load load : loads) {
                load.close();
            }
        }
    }
}
