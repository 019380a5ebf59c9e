package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.tier.LongTier;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;

/**
 * Measures the cost of a round trip from {@code @Outgoing} through a broker to {@code @Incoming}, alternating between
 * the connectors. Prints each run and a table without the warm-up run. {@code docs/benchmarks.md} has the command.
 *
 * <p>By default it sends a few messages through an embedded broker, and only checks that they all arrive.
 */
@LongTier
@WithRowlock
class ConnectorSpeedTest {

    private static final int MESSAGES = Integer.getInteger("rowlock.connector.messages", 5_000);
    private static final int ROUNDS = MESSAGES < 100_000 ? 1 : 6;
    private static final int PINGS = 200;
    private static final String TEXT = "x".repeat(100);

    /** Writes as fast as it is asked to, and counts what comes back. */
    @ApplicationScoped
    static class Flood {

        private final CompletableFuture<Void> go = new CompletableFuture<>();
        private final CountDownLatch missing = new CountDownLatch(MESSAGES);

        @Outgoing("out")
        Multi<String> send() {
            return Uni.createFrom()
                    .completionStage(go)
                    .onItem()
                    .transformToMulti(
                            any -> Multi.createFrom().range(0, MESSAGES).map(number -> TEXT));
        }

        @Incoming("in")
        void receive(String text) {
            missing.countDown();
        }

        boolean run() throws InterruptedException {
            go.complete(null);
            return missing.await(10, TimeUnit.MINUTES);
        }
    }

    /** One message at a time. */
    @ApplicationScoped
    static class Ping {

        private final SynchronousQueue<String> arrived = new SynchronousQueue<>();

        @Inject
        @Channel("ping")
        Emitter<String> out;

        @Incoming("pong")
        void receive(String text) throws InterruptedException {
            arrived.offer(text, 1, TimeUnit.MINUTES);
        }

        long nanos() throws InterruptedException {
            long start = System.nanoTime();
            out.send(TEXT);
            assertThat(arrived.poll(5, TimeUnit.MINUTES)).isEqualTo(TEXT);
            return System.nanoTime() - start;
        }
    }

    private static long cpuNanos() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
    }

    private static Map<String, String> config(String connector, String bootstrap, int round) {
        String strings = "org.apache.kafka.common.serialization.String";
        Map<String, String> config = new HashMap<>();
        config.put("mp.messaging.connector." + connector + ".bootstrap.servers", bootstrap);
        for (List<String> pair : List.of(List.of("out", "in"), List.of("ping", "pong"))) {
            String topic = pair.get(0) + "-" + connector + "-" + round;
            String outgoing = "mp.messaging.outgoing." + pair.get(0) + ".";
            String incoming = "mp.messaging.incoming." + pair.get(1) + ".";
            config.put(outgoing + "connector", connector);
            config.put(outgoing + "topic", topic);
            config.put(outgoing + "acks", "all");
            config.put(outgoing + "value.serializer", strings + "Serializer");
            config.put(incoming + "connector", connector);
            config.put(incoming + "topic", topic);
            config.put(incoming + "group.id", topic);
            config.put(incoming + "auto.offset.reset", "earliest");
            config.put(incoming + "value.deserializer", strings + "Deserializer");
        }
        return config;
    }

    /**
     * One run.
     *
     * @param cpuSeconds of this process, for a million messages there and back
     * @param millis from sending a single message to its arrival: the median
     * @param slowMillis the same for the slowest of a hundred
     */
    private record Run(double messagesPerSecond, double cpuSeconds, double millis, double slowMillis) {}

    private static Run measure(String connector, String bootstrap, int round) throws InterruptedException {
        try (Application application =
                Application.start(config(connector, bootstrap, round), Flood.class, Ping.class)) {
            Ping ping = application.bean(Ping.class);
            // The first one finds the group and its partitions.
            ping.nanos();
            long[] nanos = new long[PINGS];
            for (int i = 0; i < PINGS; i++) {
                nanos[i] = ping.nanos();
            }
            Arrays.sort(nanos);
            long cpu = cpuNanos();
            long start = System.nanoTime();
            assertThat(application.bean(Flood.class).run()).isTrue();
            double seconds = (System.nanoTime() - start) / 1e9;
            Run run = new Run(
                    MESSAGES / seconds,
                    (cpuNanos() - cpu) / 1e9 / MESSAGES * 1e6,
                    nanos[PINGS / 2] / 1e6,
                    nanos[PINGS * 99 / 100] / 1e6);
            System.out.println(connector + " " + run);
            return run;
        }
    }

    private static String table(List<Run> ours, List<Run> others) {
        MarkdownTable table = new MarkdownTable("median (min to max)", "`rowlock`", "`smallrye-kafka`");
        Map<String, ToDoubleFunction<Run>> measures = new LinkedHashMap<>();
        measures.put("messages per second", Run::messagesPerSecond);
        measures.put("CPU of the application, s per million messages", Run::cpuSeconds);
        measures.put("one message there, ms", Run::millis);
        measures.put("the slowest of a hundred, ms", Run::slowMillis);
        measures.forEach((name, measure) -> table.row(name, spread(ours, measure), spread(others, measure)));
        return table.toString();
    }

    private static String spread(List<Run> runs, ToDoubleFunction<Run> measure) {
        double[] values = runs.stream().mapToDouble(measure).sorted().toArray();
        String format = values[0] < 1_000 ? "%.2f" : "%,.0f";
        return String.format(
                Locale.ROOT,
                format + " (" + format + " to " + format + ")",
                values[values.length / 2],
                values[0],
                values[values.length - 1]);
    }

    @Test
    void measuresRoundTrips(EmbeddedBroker broker) throws Exception {
        String bootstrap = System.getProperty("rowlock.connector.bootstrap", broker.bootstrapServers());
        List<Run> others = new ArrayList<>();
        List<Run> ours = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            others.add(measure("smallrye-kafka", bootstrap, round));
            ours.add(measure("rowlock", bootstrap, round));
        }
        if (ROUNDS > 1) {
            System.out.println(table(ours.subList(1, ROUNDS), others.subList(1, ROUNDS)));
        }
    }
}
