package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * What the feature {@code rowlock.defaults.version} stores in the cluster: an election's gap, arrival times, a deleted topic's name, a
 * queue's dead letters with their redrive, and a deleted user's rights. It has a node of its own, because the election affects every topic.
 */
final class SampleDefaults {
    private static final TopicPartition ELECTED = new TopicPartition("elected", 0);
    private static final TopicPartition BACKFILL = new TopicPartition("backfill", 0);
    private static final TopicPartition DELETED = new TopicPartition("deleted", 0);
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);
    private static final TopicPartition DEAD_LETTERS = new TopicPartition("dlq.workers", 0);
    private static final List<String> VALUES = List.of("a", "b");
    private static final long GAP = 1_000_000;

    /** A record of 1970 is older than this, so only its arrival keeps it. */
    private static final Duration RETENTION = Duration.ofDays(50 * 365);

    private final RowlockProcess node;

    /** Gives the node its settings. */
    SampleDefaults(RowlockProcess node) {
        this.node = node;
        SampleData.BROKER_SETTINGS.forEach((name, value) -> node.set("rowlock.broker." + name, value));
        node.set("rowlock.broker.log.retention.check.interval.ms", "100");
    }

    /** Starts the node, and leaves it running. */
    void write() throws ExecutionException, InterruptedException {
        writeGap();
        try (Admin admin = SampleData.admin(node.bootstrap())) {
            writeBackfill(admin);
            SampleData.createTopic(admin, DELETED.topic());
            SampleData.append(node.bootstrap(), DELETED, VALUES);
            admin.deleteTopics(List.of(DELETED.topic())).all().get();
            writeDeadLetters(admin);
        }
        run("user", "create", "erin").expectSuccess();
        run("acl", "create", "--principal=erin", "--operation=read", "--topic=jobs")
                .expectSuccess();
        run("user", "delete", "erin", "--yes").expectSuccess();
    }

    private void writeGap() throws ExecutionException, InterruptedException {
        node.start();
        try (Admin admin = SampleData.admin(node.bootstrap())) {
            SampleData.createTopic(admin, ELECTED.topic());
        }
        SampleData.append(node.bootstrap(), ELECTED, VALUES);
        node.stop();
        node.run("check", node.dataDirectory().toString(), "--repair", "--leave-isr", "--yes")
                .expectSuccess();
        node.start();
        run("cluster", "elect-unclean", "--yes").expectSuccess();
        SampleData.append(node.bootstrap(), ELECTED, List.of("behind the gap"));
    }

    private void writeBackfill(Admin admin) throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(SampleData.topic(BACKFILL.topic(), 1, Map.of())
                        .configs(Map.of("retention.ms", Long.toString(RETENTION.toMillis())))))
                .all()
                .get();
        try (Producer<String, String> producer = SampleData.producer(node.bootstrap(), Map.of())) {
            producer.send(new ProducerRecord<>(BACKFILL.topic(), 0, 1L, null, "late"))
                    .get();
        }
    }

    private void writeDeadLetters(Admin admin) throws ExecutionException, InterruptedException {
        SampleData.createTopic(admin, JOBS.topic());
        SampleData.append(node.bootstrap(), JOBS, VALUES);
        try (ShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        node.bootstrap(),
                        "group.id",
                        "workers",
                        "share.acknowledgement.mode",
                        "explicit"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of(JOBS.topic()));
            List<String> rejected = new ArrayList<>();
            Wait.await("the queue has rejected all jobs").pollInSameThread().until(() -> {
                for (ConsumerRecord<String, String> job : consumer.poll(Duration.ofMillis(100))) {
                    consumer.acknowledge(job, AcknowledgeType.REJECT);
                    rejected.add(job.value());
                }
                return rejected.containsAll(VALUES);
            });
            assertThat(consumer.commitSync().values()).allMatch(failure -> failure.isEmpty());
        }
        Wait.until(
                "the dead-letter topic exists",
                () -> admin.listTopics().names().get().contains(DEAD_LETTERS.topic()));
        SampleData.awaitValues(node.bootstrap(), DEAD_LETTERS, VALUES);
        run("redrive", DEAD_LETTERS.topic(), "--offset=1", "--every-group").expectSuccess();
    }

    /** Starts the node on what {@link #write} has left. */
    void assertContinues() throws ExecutionException, InterruptedException {
        node.start();
        SampleData.awaitValues(node.bootstrap(), ELECTED, List.of("a", "b", "behind the gap"));
        assertThat(nextOffset(ELECTED)).isGreaterThan(GAP);
        try (Admin admin = SampleData.admin(node.bootstrap())) {
            SampleData.createTopic(admin, DELETED.topic());
        }
        assertThat(nextOffset(DELETED)).isGreaterThanOrEqualTo(VALUES.size());
        run("redrive", DEAD_LETTERS.topic(), "--every-group").expectSuccess();
        SampleData.awaitValues(node.bootstrap(), JOBS, List.of("a", "b", "b", "a"));
        assertThat(run("user", "create", "erin").err()).contains("--keep-rights");
        // Last, so that retention has checked the topic many times.
        SampleData.awaitValues(node.bootstrap(), BACKFILL, List.of("late"));
    }

    private long nextOffset(TopicPartition partition) throws ExecutionException, InterruptedException {
        try (Producer<String, String> producer = SampleData.producer(node.bootstrap(), Map.of())) {
            return producer.send(SampleData.record(partition, "new")).get().offset();
        }
    }

    private CommandResult run(String... arguments) {
        List<String> command = new ArrayList<>(node.commandLine(arguments));
        command.addAll(List.of("-b", node.bootstrap()));
        return CommandResult.of(command, "a-long-password\n");
    }
}
