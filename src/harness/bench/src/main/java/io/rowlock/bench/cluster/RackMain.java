package io.rowlock.bench.cluster;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The JVM of one rack. It reads a {@link Command} and its numbers from each line of its input, and prints a line of numbers. */
public final class RackMain {

    enum Command {
        /** Starts the rack's brokers. */
        START,
        /** Waits until each broker has the replicas of its image on disk. */
        AWAIT_LOGS,
        /** Waits until each broker has the given number of partitions in its image, and the served ones have full ISRs. */
        AWAIT_PARTITIONS,
        /** Waits until each broker has new leaders in place of the given nodes. Returns the wall-clock time for each broker. */
        AWAIT_LEADERS,
        /** Fails if a partition has no leader, or one of the given nodes. This scan would delay brokers that still await their leaders. */
        CHECK_LEADERS,
        /** Restarts the given broker. Returns the milliseconds until it has stopped, serves again, and is in all its ISRs. */
        RESTART
    }

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** With only a few event loops, the brokers' other threads would starve the network. */
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(16));

    private final Map<Integer, HostedBroker> brokers = new TreeMap<>();
    private final ClusterLayout layout;
    private final int rack;

    private RackMain(ClusterLayout layout, int rack) {
        this.layout = layout;
        this.rack = rack;
    }

    /** @param arguments the rack's number, then {@link ClusterLayout#toArguments} */
    public static void main(String... arguments) {
        try (BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            RackMain main = new RackMain(
                    ClusterLayout.parse(List.of(arguments).subList(1, arguments.length)),
                    Integer.parseInt(arguments[0]));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                String[] words = line.split(" ", -1);
                List<Integer> numbers =
                        Arrays.stream(words).skip(1).map(Integer::valueOf).toList();
                System.out.println(main.run(Command.valueOf(words[0]), numbers).stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(" ")));
            }
        } catch (Exception | LinkageError e) {
            System.getLogger(RackMain.class.getName()).log(System.Logger.Level.ERROR, "The rack failed", e);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private List<Long> run(Command command, List<Integer> numbers) throws Exception {
        return switch (command) {
            case START -> start();
            case AWAIT_LOGS -> awaitLogs();
            case AWAIT_PARTITIONS -> awaitPartitions(numbers.get(0));
            case AWAIT_LEADERS -> awaitLeaders(numbers);
            case CHECK_LEADERS -> checkLeaders(numbers);
            case RESTART -> restart(numbers.get(0));
        };
    }

    private List<Long> start() throws Exception {
        for (int id : layout.hostedIn(rack)) {
            brokers.put(id, new HostedBroker(layout, id, vertx));
        }
        return List.of();
    }

    private List<Long> awaitLogs() {
        brokers.forEach((id, broker) -> broker.image()
                .topics()
                .forEach(topic -> topic.partitions().stream()
                        .filter(each -> each.replicas().contains(id))
                        .map(each -> layout.dataDirectory(id).resolve(topic.name() + "-" + each.index()))
                        .forEach(log -> await(log + " exists", () -> Files.exists(log)))));
        return List.of();
    }

    private List<Long> awaitPartitions(int count) {
        brokers.forEach((id, broker) -> await(
                "node " + id + " sees full ISRs",
                () -> broker.wholeImage().topics().stream()
                                        .mapToInt(topic -> topic.partitions().size())
                                        .sum()
                                == count
                        && partitions(broker.image())
                                .allMatch(each -> each.inSyncReplicas().size()
                                        == each.replicas().size())));
        return List.of();
    }

    /** One transaction fences a node and elects its successors. */
    private List<Long> awaitLeaders(List<Integer> failed) {
        await(
                "all brokers see the fencing",
                () -> brokers.values().stream()
                        .allMatch(broker -> failed.stream().allMatch(id -> broker.leftAtMillis(id) != null)));
        return brokers.values().stream()
                .map(broker -> failed.stream()
                        .mapToLong(id -> Objects.requireNonNull(broker.leftAtMillis(id)))
                        .max()
                        .orElseThrow())
                .toList();
    }

    private List<Long> checkLeaders(List<Integer> failed) {
        if (brokers.values().stream()
                .flatMap(broker -> partitions(broker.wholeImage()))
                .anyMatch(each -> each.leader() == PartitionInfo.NO_LEADER || failed.contains(each.leader()))) {
            throw new IllegalStateException("A partition has no live leader after the loss of " + failed);
        }
        return List.of();
    }

    private List<Long> restart(int id) throws Exception {
        long began = System.nanoTime();
        Objects.requireNonNull(brokers.remove(id)).stop();
        long stopped = millisSince(began);
        HostedBroker broker = new HostedBroker(layout, id, vertx);
        brokers.put(id, broker);
        long serving = millisSince(began);
        await("node " + id + " is in sync", broker::isInSync);
        return List.of(stopped, serving, millisSince(began));
    }

    private static long millisSince(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
    }

    private static Stream<PartitionInfo> partitions(MetadataImage image) {
        return image.topics().stream().flatMap(topic -> topic.partitions().stream());
    }

    private static void await(String description, BooleanSupplier condition) {
        // Most conditions already hold, and Awaitility would start a thread for each.
        if (condition.getAsBoolean()) {
            return;
        }
        Wait.await(description)
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL_INTERVAL)
                .dontCatchUncaughtExceptions()
                .until(condition::getAsBoolean);
    }
}
