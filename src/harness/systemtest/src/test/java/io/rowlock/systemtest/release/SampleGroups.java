package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;

/** Two groups of each type: an empty one that has consumed {@link #JOBS}, and one with a member. */
final class SampleGroups {
    private static final String SESSION_MS = "1800000";

    /** Broker settings under which the recorded members do not expire during a test. */
    static final Map<String, String> BROKER_SETTINGS = Map.of(
            "group.consumer.session.timeout.ms", SESSION_MS,
            "group.consumer.max.session.timeout.ms", SESSION_MS,
            "group.share.session.timeout.ms", SESSION_MS,
            "group.share.max.session.timeout.ms", SESSION_MS,
            "group.streams.session.timeout.ms", SESSION_MS,
            "group.streams.max.session.timeout.ms", SESSION_MS);

    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);
    private static final List<String> VALUES = List.of("accepted", "released", "rejected", "accepted too");
    private static final String NEW = "new";
    private static final List<String> PROTOCOLS = List.of("classic", "consumer");
    private static final String EMPTY = "empty-";
    private static final String ACTIVE = "active-";
    private static final Duration POLL = Duration.ofMillis(100);

    private final String bootstrap;
    private final Path streamsDirectory;

    SampleGroups(String bootstrap, Path streamsDirectory) {
        this.bootstrap = bootstrap;
        this.streamsDirectory = streamsDirectory;
    }

    void writeEmptyGroups(Admin admin) throws ExecutionException, InterruptedException {
        SampleData.createTopic(admin, JOBS.topic());
        SampleData.append(bootstrap, JOBS, VALUES);
        set(admin, EMPTY + "share", "share.auto.offset.reset", "earliest");
        set(admin, EMPTY + "share", "share.delivery.count.limit", "10");
        set(admin, ACTIVE + "share", "share.auto.offset.reset", "latest");
        set(admin, EMPTY + "streams", "streams.initial.rebalance.delay.ms", "0");
        for (String protocol : PROTOCOLS) {
            assertThat(consumeUntil(protocol, "accepted too")).isEqualTo(VALUES);
        }
        assertThat(shareUntil("accepted too")).containsAll(VALUES);
        assertThat(streamUntil("accepted too")).isEqualTo(VALUES);
    }

    /** Joins a member to a group of each type. The members run until the process ends. */
    void joinMembers(Admin admin) {
        List<Consumer<String, String>> consumers =
                PROTOCOLS.stream().map(protocol -> consumer(ACTIVE, protocol)).toList();
        ShareConsumer<String, String> share = shareConsumer(ACTIVE);
        List<String> streamed = new CopyOnWriteArrayList<>();
        streams(ACTIVE, streamed);
        Wait.await("each member has its assignment").pollInSameThread().until(() -> {
            consumers.forEach(consumer -> consumer.poll(POLL));
            share.poll(POLL);
            return consumers.stream()
                            .noneMatch(consumer -> consumer.assignment().isEmpty())
                    && streamed.equals(VALUES)
                    && !admin.listConsumerGroupOffsets(ACTIVE + "streams")
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .isEmpty()
                    && !StateContents.shareOffsets(admin, ACTIVE + "share").isEmpty()
                    && admin.listGroups().all().get().stream()
                            .filter(group -> group.groupId().startsWith(ACTIVE))
                            .allMatch(group -> group.groupState().orElseThrow() == GroupState.STABLE);
        });
    }

    /** A new member of each empty group receives only a new record, and the one that the share group released. */
    void assertEmptyGroupsResume() throws ExecutionException, InterruptedException {
        SampleData.append(bootstrap, JOBS, List.of(NEW));
        for (String protocol : PROTOCOLS) {
            assertThat(consumeUntil(protocol, NEW)).as(protocol).containsExactly(NEW);
        }
        assertThat(shareUntil("released", NEW)).containsOnly("released", NEW);
        assertThat(streamUntil(NEW)).containsExactly(NEW);
    }

    private static void set(Admin admin, String group, String name, String value)
            throws ExecutionException, InterruptedException {
        SampleData.set(admin, new ConfigResource(ConfigResource.Type.GROUP, group), name, value);
    }

    private List<String> consumeUntil(String protocol, String last) {
        List<String> values = new ArrayList<>();
        try (Consumer<String, String> consumer = consumer(EMPTY, protocol)) {
            Wait.await("the " + protocol + " group receives " + last)
                    .pollInSameThread()
                    .until(() -> {
                        consumer.poll(POLL).forEach(record -> values.add(record.value()));
                        return values.contains(last);
                    });
            consumer.commitSync();
        }
        return values;
    }

    private List<String> shareUntil(String... awaited) {
        List<String> values = new ArrayList<>();
        try (ShareConsumer<String, String> consumer = shareConsumer(EMPTY)) {
            Wait.await("the share group receives " + List.of(awaited))
                    .pollInSameThread()
                    .until(() -> {
                        for (ConsumerRecord<String, String> record : consumer.poll(POLL)) {
                            values.add(record.value());
                            consumer.acknowledge(record, acknowledgement(record.value()));
                        }
                        return values.containsAll(List.of(awaited));
                    });
            assertThat(consumer.commitSync().values()).allMatch(failure -> failure.isEmpty());
        }
        return values;
    }

    private static AcknowledgeType acknowledgement(String value) {
        return switch (value) {
            case "released" -> AcknowledgeType.RELEASE;
            case "rejected" -> AcknowledgeType.REJECT;
            default -> AcknowledgeType.ACCEPT;
        };
    }

    /** Closing the application commits its offsets. */
    private List<String> streamUntil(String last) {
        List<String> values = new CopyOnWriteArrayList<>();
        try (KafkaStreams streams = streams(EMPTY, values)) {
            Wait.until("the streams group receives " + last, () -> values.contains(last));
        }
        return values;
    }

    private Consumer<String, String> consumer(String prefix, String protocol) {
        Map<String, Object> config = new HashMap<>(Map.of(
                "bootstrap.servers",
                bootstrap,
                "group.id",
                prefix + protocol,
                "group.protocol",
                protocol,
                "enable.auto.commit",
                "false",
                "auto.offset.reset",
                "earliest"));
        if (protocol.equals("classic")) {
            config.put("session.timeout.ms", SESSION_MS);
        }
        Consumer<String, String> consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(JOBS.topic()));
        return consumer;
    }

    private ShareConsumer<String, String> shareConsumer(String prefix) {
        ShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "group.id",
                        prefix + "share",
                        "share.acknowledgement.mode",
                        "explicit"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(JOBS.topic()));
        return consumer;
    }

    private KafkaStreams streams(String prefix, List<String> values) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(JOBS.topic(), Consumed.with(Serdes.String(), Serdes.String()))
                .foreach((key, value) -> values.add(value));
        StreamsConfig config = new StreamsConfig(Map.of(
                "application.id",
                prefix + "streams",
                "bootstrap.servers",
                bootstrap,
                "group.protocol",
                "streams",
                "commit.interval.ms",
                "100",
                "state.dir",
                streamsDirectory.toString()));
        KafkaStreams streams = new KafkaStreams(builder.build(), config);
        streams.start();
        return streams;
    }
}
