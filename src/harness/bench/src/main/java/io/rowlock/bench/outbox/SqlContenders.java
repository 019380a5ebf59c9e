package io.rowlock.bench.outbox;

import io.rowlock.bench.broker.Build;
import io.rowlock.bench.comparison.Contender;
import io.rowlock.bench.measure.CpuTime;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The paths through SQL of each build, and then that of Kafka with Debezium. All share one PostgreSQL. */
public final class SqlContenders implements AutoCloseable {

    public static final List<String> SERVICE_MEASURES =
            List.of("records per second", "CPU per record, µs", "of that, PostgreSQL");
    public static final List<String> RELAY_MEASURES =
            List.of("p99, ms", "p50, ms", "CPU per record, µs", "of that, PostgreSQL");
    public static final List<String> QUIET_MEASURES = List.of("one record, ms");

    private static final int PARTITIONS = 6;
    private static final int BACKLOG = 2_000;
    private static final int GROUPED_BACKLOG = 10_000;
    private static final int RATE = 1_000;
    private static final int SECONDS = 3;
    private static final Duration QUIET = Duration.ofMinutes(1);

    private final List<Build> builds;
    private final Testbed testbed = new Testbed(PARTITIONS);
    private final List<Pipeline> pipelines = new ArrayList<>();
    private final Map<Pipeline, Service> services = new LinkedHashMap<>();
    private final List<Load> loads = new ArrayList<>();

    public SqlContenders(List<Build> builds) throws IOException {
        this.builds = builds;
    }

    private List<Pipeline> pipelines() throws IOException, SQLException {
        if (pipelines.isEmpty()) {
            builds.forEach(build -> pipelines.add(testbed.rowlock(build)));
            pipelines.add(testbed.debezium());
        }
        return pipelines;
    }

    private Map<Pipeline, Service> runningServices() throws IOException, SQLException {
        if (services.isEmpty()) {
            for (int i = 0; i < builds.size(); i++) {
                start(pipelines().get(i), builds.get(i).service().get(), "incoming.kafka-payments");
            }
            start(
                    pipelines().get(builds.size()),
                    builds.get(0).service().get(),
                    "incoming.payments",
                    "outgoing.receipts");
            services.values().forEach(service -> service.book(1));
        }
        return services;
    }

    private void start(Pipeline pipeline, Path jar, String... unusedChannels) throws SQLException {
        services.put(pipeline, new Service(pipeline, jar, List.of(unusedChannels)));
    }

    /** Each service works off a backlog. A run returns the {@link #SERVICE_MEASURES}. */
    public List<Contender> services() throws IOException, SQLException {
        return services(BACKLOG);
    }

    /** Like {@link #services()}, but the first build's service groups its records, and fails for one in {@code badEvery} of them. */
    public List<Contender> groupedServices(int badEvery) throws IOException, SQLException {
        runningServices().values().iterator().next().restartWithGroups(badEvery);
        return services(GROUPED_BACKLOG);
    }

    private List<Contender> services(int firstBacklog) throws IOException, SQLException {
        List<Contender> contenders = new ArrayList<>();
        runningServices().forEach((pipeline, service) -> {
            List<Long> jvms = Stream.concat(Stream.of(service.pid()), pipeline.jvms().stream())
                    .toList();
            int backlog = contenders.isEmpty() ? firstBacklog : BACKLOG;
            contenders.add(new Contender(jvms, () -> {
                CpuMeter cpu = new CpuMeter(pipeline, jvms);
                long begin = System.nanoTime();
                service.book(backlog);
                double rate = backlog * 1e9 / (System.nanoTime() - begin);
                return new double[] {rate, cpu.micros() / backlog, cpu.postgresMicros() / backlog};
            }));
        });
        return contenders;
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
        runningServices().values().forEach(service -> service.book(1));
        return services.values().stream()
                .map(service -> new Contender(List.of(), () -> new double[] {service.latencyAfter(QUIET)}))
                .toList();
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
