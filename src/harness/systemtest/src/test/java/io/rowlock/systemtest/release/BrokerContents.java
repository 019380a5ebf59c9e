package io.rowlock.systemtest.release;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Everything that a broker stores, as stock clients read it: one line for each topic, setting, producer, record and committed offset. */
final class BrokerContents {
    /** The prefix of topics and groups that change when the broker starts, and so have checks of their own. */
    static final String UNLISTED = "unlisted-";

    private final List<String> lines = new ArrayList<>();
    private final Admin admin;
    private final Consumer<String, String> consumer;

    private BrokerContents(Admin admin, Consumer<String, String> consumer) {
        this.admin = admin;
        this.consumer = consumer;
    }

    static List<String> read(String bootstrap) throws ExecutionException, InterruptedException {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "fetch.max.wait.ms", "10");
        try (Admin admin = Admin.create(config);
                Consumer<String, String> consumer =
                        new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            BrokerContents contents = new BrokerContents(admin, consumer);
            contents.addCluster();
            return contents.lines;
        }
    }

    private void addCluster() throws ExecutionException, InterruptedException {
        lines.add("cluster " + admin.describeCluster().clusterId().get());
        lines.addAll(settings(admin, new ConfigResource(ConfigResource.Type.BROKER, "1")));
        for (String topic : new TreeSet<>(admin.listTopics().names().get())) {
            if (!topic.startsWith(UNLISTED)) {
                addTopic(only(
                        admin.describeTopics(List.of(topic)).allTopicNames().get()));
            }
        }
        for (GroupListing group : groups(admin)) {
            if (!group.type().equals(Optional.of(GroupType.SHARE))) {
                addGroup(group.groupId());
            }
        }
    }

    static List<GroupListing> groups(Admin admin) throws ExecutionException, InterruptedException {
        return admin.listGroups().all().get().stream()
                .filter(group -> !group.groupId().startsWith(UNLISTED))
                .sorted(Comparator.comparing(GroupListing::groupId))
                .toList();
    }

    static List<String> settings(Admin admin, ConfigResource resource) throws ExecutionException, InterruptedException {
        return only(admin.describeConfigs(List.of(resource)).all().get()).entries().stream()
                .filter(entry -> entry.source().name().startsWith("DYNAMIC_"))
                .sorted(Comparator.comparing(ConfigEntry::name))
                .map(entry -> "  setting " + entry.name() + "=" + entry.value() + " " + entry.source())
                .toList();
    }

    private void addTopic(TopicDescription topic) throws ExecutionException, InterruptedException {
        lines.add("topic " + topic.name() + " " + topic.topicId());
        lines.addAll(settings(admin, new ConfigResource(ConfigResource.Type.TOPIC, topic.name())));
        for (int index = 0; index < topic.partitions().size(); index++) {
            addPartition(new TopicPartition(topic.name(), index));
        }
    }

    private void addPartition(TopicPartition partition) throws ExecutionException, InterruptedException {
        consumer.assign(List.of(partition));
        consumer.seekToBeginning(List.of(partition));
        long end = only(consumer.endOffsets(List.of(partition)));
        lines.add("  partition " + partition.partition() + " from " + consumer.position(partition) + " to " + end);
        admin.describeProducers(List.of(partition)).partitionResult(partition).get().activeProducers().stream()
                .map(producer -> "    producer %d epoch %d sequence %d"
                        .formatted(producer.producerId(), producer.producerEpoch(), producer.lastSequence()))
                .sorted()
                .forEach(lines::add);
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        while (consumer.position(partition) < end) {
            consumer.poll(Duration.ofMillis(100)).forEach(records::add);
        }
        records.forEach(record -> lines.add("    " + describe(record)));
        if (!records.isEmpty()) {
            long time = records.get(records.size() / 2).timestamp();
            long found = only(consumer.offsetsForTimes(Map.of(partition, time))).offset();
            lines.add("    time " + time + " is at offset " + found);
        }
    }

    /** The result of a request for one key. */
    static <V> V only(Map<?, V> results) {
        return results.values().iterator().next();
    }

    private static String describe(ConsumerRecord<String, String> record) {
        String headers = Arrays.stream(record.headers().toArray())
                .map(header -> header.key() + "=" + new String(header.value(), StandardCharsets.UTF_8))
                .collect(Collectors.joining(",", "[", "]"));
        return "%d epoch %d %s %d %s %s %s"
                .formatted(
                        record.offset(),
                        record.leaderEpoch().orElse(-1),
                        record.timestampType(),
                        record.timestamp(),
                        headers,
                        record.key(),
                        record.value());
    }

    private void addGroup(String group) throws ExecutionException, InterruptedException {
        lines.add("group " + group);
        admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().entrySet().stream()
                .map(each -> "  offset %s %d epoch %d '%s'"
                        .formatted(
                                each.getKey(),
                                each.getValue().offset(),
                                each.getValue().leaderEpoch().orElse(-1),
                                each.getValue().metadata()))
                .sorted()
                .forEach(lines::add);
    }
}
