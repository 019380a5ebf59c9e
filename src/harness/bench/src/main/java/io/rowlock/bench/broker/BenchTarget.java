package io.rowlock.bench.broker;

import io.rowlock.bench.machine.PreloadedLibrary;
import io.rowlock.bench.measure.CpuTime;
import io.rowlock.bench.workload.BenchCase;
import io.rowlock.bench.workload.BenchWorkload;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.KafkaCluster;
import io.rowlock.systemtest.process.KafkaProcess;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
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
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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
 * @param servers the broker processes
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
    /** The directory of all processes. */
    public static final Path HOMES = ProjectLayout.root().resolve("src/harness/bench/target/processes");

    /** The heap of every broker. It is that of Kafka's start script. */
    public static final List<String> HEAP = List.of("-Xms1g", "-Xmx1g");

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

    /** Brokers reject much larger requests. */
    private static final int PARTITIONS_PER_REQUEST = 5_000;

    private static final Map<String, String> MIN_ISR_2 = Map.of("min.insync.replicas", "2");

    /** Ends all processes. */
    @FunctionalInterface
    public interface Closer {
        void close();
    }

    public static BenchTarget rowlock(BenchCase each, NodeVariant variant) {
        List<String> jvmOptions = new ArrayList<>(jvmOptions(each.workload()));
        jvmOptions.addAll(variant.jvmOptions());
        if (each.nodes() == 1) {
            RowlockProcess node = RowlockProcess.in(freshHome(each.name() + "-rowlock"), jvmOptions, Map.of());
            variant.applyTo(node);
            return withDisk(each, List.of(node), () -> started(node));
        }
        RowlockCluster cluster =
                RowlockCluster.direct(freshHome(each.name() + "-rowlock"), each.nodes(), jvmOptions, id -> Map.of());
        // The nodes pay for their probes, but a demotion would leave a run with fewer replicas.
        cluster.nodes().forEach(node -> node.set(RowlockCluster.DEMOTION + "disk.latency.ms", "600000"));
        cluster.nodes().forEach(variant::applyTo);
        return withDisk(each, cluster.nodes(), () -> started(cluster));
    }

    public static BenchTarget kafka(BenchCase each, String name) {
        List<String> jvmOptions = jvmOptions(each.workload());
        if (each.nodes() == 1) {
            KafkaProcess broker = KafkaProcess.in(freshHome(each.name() + "-" + name), jvmOptions, KAFKA_SETTINGS);
            return withDisk(each, List.of(broker), () -> started(name, broker));
        }
        KafkaCluster cluster =
                KafkaCluster.in(freshHome(each.name() + "-" + name), each.nodes(), jvmOptions, KAFKA_SETTINGS);
        return withDisk(each, cluster.nodes(), () -> {
            cluster.start();
            return new BenchTarget(name, cluster.nodes(), Optional::empty, MIN_ISR_2, cluster::close);
        });
    }

    private static List<String> jvmOptions(BenchWorkload work) {
        return Stream.concat(HEAP.stream(), work.jvmOptions().stream()).toList();
    }

    public static BenchTarget rowlock(String caseName, Map<String, String> settings) {
        return started(RowlockProcess.in(freshHome(caseName + "-rowlock"), HEAP, settings));
    }

    public static BenchTarget rowlock(String caseName, Build build, Map<String, String> settings) {
        RowlockProcess node = RowlockProcess.in(freshHome(caseName + "-" + build.id()), HEAP, settings);
        node.useJar(build.node());
        return started(node);
    }

    /** Renames settings that have Kafka's names. */
    public static Map<String, String> asNodeSettings(Map<String, String> brokerSettings) {
        return brokerSettings.entrySet().stream()
                .collect(Collectors.toMap(setting -> "rowlock.broker." + setting.getKey(), Map.Entry::getValue));
    }

    public static BenchTarget rowlock(String caseName, int nodes, Path jar, Map<String, String> settings) {
        Path home = freshHome(caseName + "-rowlock");
        if (nodes == 1) {
            RowlockProcess node = RowlockProcess.in(home, HEAP, settings);
            node.useJar(jar);
            return started(node);
        }
        RowlockCluster cluster = RowlockCluster.direct(home, nodes, HEAP, id -> settings);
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
        return each.fsync() == FsyncMode.SLOW ? preloaded(PreloadedLibrary.slowSync(), servers, start) : start.get();
    }

    public static BenchTarget rowlockOnLimitedVolume(String caseName, Map<String, String> brokerSettings) {
        RowlockProcess node = RowlockProcess.in(freshHome(caseName + "-rowlock"), HEAP, asNodeSettings(brokerSettings));
        return preloaded(PreloadedLibrary.limitedVolume(), List.of(node), () -> started(node));
    }

    public static BenchTarget kafkaOnLimitedVolume(String caseName, Map<String, String> brokerSettings) {
        KafkaProcess broker = KafkaProcess.in(freshHome(caseName + "-Kafka"), HEAP, brokerSettings);
        return preloaded(PreloadedLibrary.limitedVolume(), List.of(broker), () -> started("Kafka", broker));
    }

    private static BenchTarget preloaded(
            PreloadedLibrary library, List<? extends ServerProcess> servers, Supplier<BenchTarget> start) {
        servers.forEach(server -> server.setEnvironment("LD_PRELOAD", library.library()));
        BenchTarget target = start.get();
        try {
            servers.forEach(server -> library.checkLoaded(server.pid()));
            if (servers.size() == 1) {
                target.postmaster.get().ifPresent(postgres -> library.checkLoaded(postgres.pid()));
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
            return started("Kafka", KafkaProcess.in(home, HEAP, settings));
        }
        KafkaCluster cluster = KafkaCluster.in(home, nodes, HEAP, settings);
        cluster.start();
        return new BenchTarget("Kafka", cluster.nodes(), Optional::empty, MIN_ISR_2, cluster::close);
    }

    private static BenchTarget started(String name, KafkaProcess broker) {
        broker.start();
        return new BenchTarget(name, List.of(broker), Optional::empty, Map.of(), broker::close);
    }

    /** An empty directory for the processes of one case. */
    public static Path freshHome(String name) {
        Path home = HOMES.resolve(name);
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

    public void setTopicConfigs(String topic, Map<String, String> configs) {
        configs.forEach((key, value) -> setConfig(new ConfigResource(ConfigResource.Type.TOPIC, topic), key, value));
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
        return server() instanceof RowlockProcess node ? Optional.of(node.postgres()) : Optional.empty();
    }

    @Override
    public void close() {
        closer.close();
    }
}
