package io.rowlock.bench.broker;

import io.rowlock.bench.floor.BareProcess;
import io.rowlock.bench.machine.SlowSync;
import io.rowlock.bench.measure.CpuTime;
import io.rowlock.bench.workload.BenchCase;
import io.rowlock.bench.workload.BenchWorkload;
import io.rowlock.bench.workload.CommitWorkload;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.KafkaCluster;
import io.rowlock.systemtest.process.KafkaProcess;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * A running broker or cluster under test, started with empty data.
 *
 * @param name the name in tables
 * @param servers the broker processes, or none if the broker cannot run the case
 * @param postmaster its PostgreSQL process, if one is running
 * @param topicConfigs the configs of every topic that is created
 * @param closer stops all processes
 */
public record BenchTarget(
        String name,
        List<? extends ServerProcess> servers,
        Supplier<Optional<ProcessHandle>> postmaster,
        Map<String, String> topicConfigs,
        Closer closer)
        implements AutoCloseable {
    /**
     * With its default delay of 1 minute, Kafka would retain more deleted data than Rowlock, which deletes at once. Its
     * share groups need the other settings on a single broker.
     */
    private static final Map<String, String> KAFKA_SETTINGS = Map.of(
            "log.segment.delete.delay.ms",
            "200",
            "share.coordinator.state.topic.replication.factor",
            "1",
            "share.coordinator.state.topic.min.isr",
            "1");

    /** Kafka keeps a file open for each partition, and exits at the open-file limit, which 20,000 partitions reach. */
    private static final int KAFKA_PARTITIONS_MAX = 10_000;

    /** Brokers reject much larger requests. */
    private static final int PARTITIONS_PER_REQUEST = 5_000;

    private static final Map<String, String> MIN_ISR_2 = Map.of("min.insync.replicas", "2");

    private static final String BARE = "bare loop";

    /** Ends all processes. */
    @FunctionalInterface
    public interface Closer {
        void close();
    }

    public static BenchTarget rowlock(BenchCase each, NodeVariant variant) {
        Map<String, String> settings =
                each.fsync() == FsyncMode.NEITHER ? Map.of("rowlock.log.durability", "replicated") : Map.of();
        List<String> jvmOptions =
                new ArrayList<>(jvmOptions(each.workload().launch().heap(), each.workload()));
        jvmOptions.addAll(variant.jvmOptions());
        if (each.workload().launch() == LaunchMode.IMAGE) {
            return installed(freshHome(each.name() + "-rowlock"), jvmOptions);
        }
        if (each.nodes() == 1) {
            RowlockProcess node = RowlockProcess.in(freshHome(each.name() + "-rowlock"), jvmOptions, settings);
            variant.applyTo(node);
            return withDisk(each, List.of(node), () -> started(node));
        }
        RowlockCluster cluster =
                RowlockCluster.direct(freshHome(each.name() + "-rowlock"), each.nodes(), jvmOptions, id -> settings);
        // The nodes pay for their probes, but a demotion would leave a run with fewer replicas.
        cluster.nodes().forEach(node -> node.set(RowlockCluster.DEMOTION + "disk.latency.ms", "600000"));
        cluster.nodes().forEach(variant::applyTo);
        return withDisk(each, cluster.nodes(), () -> started(cluster));
    }

    private static BenchTarget installed(Path home, List<String> jvmOptions) {
        PostgresServer postgres = PostgresServer.start(home.resolve("postgres"));
        return withPostgres(
                "Rowlock", postgres, () -> InstalledNode.image(home.resolve("node"), jvmOptions, postgres.access()));
    }

    /** Starts one broker; {@code postgres} ends with it. */
    private static BenchTarget withPostgres(String name, PostgresServer postgres, Supplier<ServerProcess> broker) {
        try {
            ServerProcess server = broker.get();
            server.start();
            return new BenchTarget(name, List.of(server), postgres::process, Map.of(), () -> {
                server.close();
                postgres.close();
            });
        } catch (RuntimeException e) {
            postgres.close();
            throw e;
        }
    }

    public static BenchTarget kafka(BenchCase each, String name) {
        if (!kafkaSupports(each.workload())) {
            return new BenchTarget(name, List.of(), Optional::empty, Map.of(), () -> {});
        }
        Map<String, String> topicConfigs = each.fsync() == FsyncMode.BOTH ? Map.of("flush.messages", "1") : Map.of();
        List<String> jvmOptions = jvmOptions(LaunchMode.KAFKA_HEAP, each.workload());
        if (each.nodes() == 1) {
            KafkaProcess broker = KafkaProcess.in(freshHome(each.name() + "-" + name), jvmOptions, KAFKA_SETTINGS);
            if (each.workload().launch() == LaunchMode.IMAGE) {
                broker.useJava(InstalledNode.imageJava());
            }
            return withDisk(each, List.of(broker), () -> started(name, broker, topicConfigs));
        }
        Map<String, String> all = new HashMap<>(topicConfigs);
        all.putAll(MIN_ISR_2);
        KafkaCluster cluster =
                KafkaCluster.in(freshHome(each.name() + "-" + name), each.nodes(), jvmOptions, KAFKA_SETTINGS);
        return withDisk(each, cluster.nodes(), () -> {
            cluster.start();
            return new BenchTarget(name, cluster.nodes(), Optional::empty, all, cluster::close);
        });
    }

    public static boolean kafkaSupports(BenchWorkload work) {
        return work.partitions() <= KAFKA_PARTITIONS_MAX;
    }

    /** Syncs where Rowlock does. */
    public static BenchTarget bare(BenchCase each) {
        List<Integer> ports = FreePorts.take(each.nodes());
        List<String> heap = each.workload().launch().heap();
        if (each.workload() instanceof CommitWorkload) {
            Path home = freshHome(each.name() + "-bare");
            PostgresServer postgres = PostgresServer.start(home.resolve("postgres"));
            return withPostgres(BARE, postgres, () -> new BareProcess(home, ports, 0, heap, false, postgres.access()));
        }
        List<BareProcess> nodes = IntStream.range(0, each.nodes())
                .mapToObj(place -> new BareProcess(
                        freshHome(each.name() + "-bare-" + place),
                        ports,
                        place,
                        heap,
                        each.fsync() != FsyncMode.NEITHER,
                        null))
                .toList();
        nodes.forEach(BareProcess::launch);
        nodes.forEach(BareProcess::awaitServing);
        return new BenchTarget(BARE, nodes, Optional::empty, Map.of(), () -> nodes.forEach(BareProcess::close));
    }

    private static List<String> jvmOptions(List<String> heap, BenchWorkload work) {
        return Stream.concat(heap.stream(), work.jvmOptions().stream()).toList();
    }

    public static BenchTarget rowlock(String caseName, Map<String, String> settings) {
        return started(RowlockProcess.in(freshHome(caseName + "-rowlock"), LaunchMode.SAME_HEAP.heap(), settings));
    }

    public static BenchTarget rowlock(
            String caseName, Build build, Map<String, String> settings, Consumer<ServerProcess> setUp) {
        RowlockProcess node =
                RowlockProcess.in(freshHome(caseName + "-" + build.id()), LaunchMode.SAME_HEAP.heap(), settings);
        node.useJar(build.node());
        setUp.accept(node);
        return started(node);
    }

    /** @param brokerSettings under Kafka's names */
    public static BenchTarget rowlock(String caseName, int nodes, Path jar, Map<String, String> brokerSettings) {
        Map<String, String> settings = new HashMap<>();
        brokerSettings.forEach((key, value) -> settings.put("rowlock.broker." + key, value));
        Path home = freshHome(caseName + "-rowlock");
        if (nodes == 1) {
            RowlockProcess node = RowlockProcess.in(home, LaunchMode.SAME_HEAP.heap(), settings);
            node.useJar(jar);
            return started(node);
        }
        RowlockCluster cluster = RowlockCluster.direct(home, nodes, LaunchMode.SAME_HEAP.heap(), id -> settings);
        cluster.nodes().forEach(node -> node.useJar(jar));
        return started(cluster);
    }

    private static BenchTarget started(RowlockCluster cluster) {
        cluster.start();
        return new BenchTarget(
                "Rowlock", cluster.nodes(), () -> cluster.postgres().process(), MIN_ISR_2, cluster::close);
    }

    /** Starts the brokers, with slow syncs if the case has them. A cluster's PostgreSQL, which no record waits for, keeps its speed. */
    private static BenchTarget withDisk(
            BenchCase each, List<? extends ServerProcess> servers, Supplier<BenchTarget> start) {
        if (each.fsync() != FsyncMode.SLOW) {
            return start.get();
        }
        SlowSync slowSync = new SlowSync();
        servers.forEach(server -> server.setEnvironment("LD_PRELOAD", slowSync.library()));
        BenchTarget target = start.get();
        try {
            servers.forEach(server -> slowSync.checkLoaded(server.pid()));
            if (servers.size() == 1) {
                target.postmaster.get().ifPresent(postgres -> slowSync.checkLoaded(postgres.pid()));
            }
            return target;
        } catch (RuntimeException e) {
            target.close();
            throw e;
        }
    }

    private static BenchTarget started(RowlockProcess node) {
        node.start();
        return new BenchTarget("Rowlock", List.of(node), node::postmaster, Map.of(), node::close);
    }

    public static BenchTarget kafka(String caseName) {
        return kafka(caseName, 1, Map.of());
    }

    public static BenchTarget kafka(String caseName, int nodes, Map<String, String> brokerSettings) {
        Map<String, String> settings = new HashMap<>(KAFKA_SETTINGS);
        settings.putAll(brokerSettings);
        Path home = freshHome(caseName + "-Kafka");
        if (nodes == 1) {
            return started("Kafka", KafkaProcess.in(home, LaunchMode.KAFKA_HEAP, settings), Map.of());
        }
        KafkaCluster cluster = KafkaCluster.in(home, nodes, LaunchMode.KAFKA_HEAP, settings);
        cluster.start();
        return new BenchTarget("Kafka", cluster.nodes(), Optional::empty, MIN_ISR_2, cluster::close);
    }

    private static BenchTarget started(String name, KafkaProcess broker, Map<String, String> topicConfigs) {
        broker.start();
        return new BenchTarget(name, List.of(broker), Optional::empty, topicConfigs, broker::close);
    }

    /** An empty directory for the processes of one case. */
    public static Path freshHome(String name) {
        Path home = ProjectLayout.root().resolve("src/harness/bench/target/processes/" + name);
        ServerProcess.deleteTree(home);
        return home;
    }

    /** Returns the broker of a single-node target. */
    public ServerProcess server() {
        return servers.get(0);
    }

    /** A {@code bootstrap.servers} value. */
    public String bootstrap() {
        return servers.stream().map(ServerProcess::bootstrap).collect(Collectors.joining(","));
    }

    public void createTopic(String topic, int partitions) {
        int first = Math.min(partitions, PARTITIONS_PER_REQUEST);
        NewTopic described = new NewTopic(topic, first, (short) Math.min(3, servers.size())).configs(topicConfigs);
        callAdmin(
                "create " + topic,
                admin -> admin.createTopics(List.of(described)).all());
        for (int there = first; there < partitions; there += PARTITIONS_PER_REQUEST) {
            NewPartitions more = NewPartitions.increaseTo(Math.min(partitions, there + PARTITIONS_PER_REQUEST));
            callAdmin(
                    "enlarge " + topic,
                    admin -> admin.createPartitions(Map.of(topic, more)).all());
        }
    }

    public void deleteTopic(String topic) {
        callAdmin("delete " + topic, admin -> admin.deleteTopics(List.of(topic)).all());
    }

    /** Deletes a topic, and waits until the brokers and the file system have finished with its files. */
    public void deleteTopicAndFiles(String topic) {
        deleteTopic(topic);
        Wait.until(
                name + " deletes the files of " + topic,
                () -> servers.stream()
                        .flatMap(server -> Stream.ofNullable(
                                server.dataDirectory().toFile().list()))
                        .flatMap(Arrays::stream)
                        .noneMatch(file -> file.startsWith(topic + "-")));
        syncFileSystem();
    }

    /** Writes all dirty pages of the brokers' file system to disk. */
    public void syncFileSystem() {
        CommandResult.of(
                        List.of(
                                "sync",
                                "--file-system",
                                server().dataDirectory().toString()),
                        "")
                .expectSuccess();
    }

    /** One small record to each partition. */
    public void writeToEach(String topic, int partitions) {
        try (Producer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap()), new ByteArraySerializer(), new ByteArraySerializer())) {
            List<Future<RecordMetadata>> answers = new ArrayList<>();
            for (int partition = 0; partition < partitions; partition++) {
                answers.add(producer.send(new ProducerRecord<>(topic, partition, null, new byte[100])));
            }
            for (Future<RecordMetadata> each : answers) {
                each.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(name + " rejected a record", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Triggers the creation of Kafka's offsets topic, so that it is not part of a measurement. */
    public void awaitCoordinator() {
        callAdmin(
                "find a coordinator",
                admin -> admin.listConsumerGroupOffsets("nobody").all());
    }

    public void setGroupConfig(String group, String key, String value) {
        setConfig(new ConfigResource(ConfigResource.Type.GROUP, group), key, value);
    }

    public void setConfig(ConfigResource resource, String key, String value) {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        callAdmin(
                "set " + key,
                admin -> admin.incrementalAlterConfigs(Map.of(resource, List.of(set)))
                        .all());
    }

    private void callAdmin(String what, Function<Admin, KafkaFuture<?>> request) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap()))) {
            request.apply(admin).get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(name + " cannot " + what, e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Returns the CPU seconds of all broker processes so far. */
    public double brokerCpuSeconds() {
        return servers.stream()
                .mapToDouble(server -> CpuTime.ofProcess(server.pid()))
                .sum();
    }

    /** Returns the part of {@link #brokerCpuSeconds} that the JIT compilers used. */
    public double jitCpuSeconds() {
        return servers.stream()
                .mapToDouble(server -> CpuTime.ofCompilers(server.pid()))
                .sum();
    }

    /** Returns the CPU seconds of PostgreSQL so far, or 0 without one. */
    public double postgresCpuSeconds() {
        return postmaster.get().map(CpuTime::ofTree).orElse(0.0);
    }

    /** The PostgreSQL of a single node. */
    public Optional<PostgresAccess> postgres() {
        if (server() instanceof BareProcess bare) {
            return bare.postgres();
        }
        return server() instanceof RowlockProcess node ? Optional.of(node.postgres()) : Optional.empty();
    }

    @Override
    public void close() {
        closer.close();
    }
}
