package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's consumer with {@code group.protocol=consumer}, alone and beside classic members. */
@Timeout(180)
@SuppressWarnings("NullAway.Init")
@SafetyTier
class ConsumerProtocolClientsTest {

    private static final String GROUP = "billing";
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 6;
    private static final Map<String, String> SETTINGS = Map.of(
            "group.initial.rebalance.delay.ms", "0",
            "group.consumer.min.heartbeat.interval.ms", "50",
            "group.consumer.heartbeat.interval.ms", "50",
            "group.consumer.assignment.interval.ms", "50");

    private final Map<TopicPartition, Member> owners = new HashMap<>();
    private final List<Member> members = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private ClusterInProcess cluster;
    private Admin admin;

    /** Polled on the test's thread, which also runs its callbacks. */
    private final class Member implements ConsumerRebalanceListener {
        final KafkaConsumer<String, String> consumer;
        int revoked;

        Member(Map<String, Object> own) {
            Map<String, Object> config = new HashMap<>(own);
            config.putAll(Map.of(
                    "bootstrap.servers",
                    bootstrap(),
                    "group.id",
                    GROUP,
                    "enable.auto.commit",
                    false,
                    "fetch.max.wait.ms",
                    20));
            consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
            consumer.subscribe(List.of(TOPIC), this);
            members.add(this);
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            partitions.stream()
                    .filter(each -> owners.put(each, this) != null)
                    .forEach(each -> violations.add("two owners of " + each));
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            revoked += partitions.size();
            partitions.forEach(owners::remove);
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            violations.add("lost " + partitions);
        }

        void close() {
            members.remove(this);
            consumer.close();
        }
    }

    private void start(Path data, int nodes, Map<String, String> more) throws Exception {
        Map<String, String> settings = new HashMap<>(SETTINGS);
        settings.putAll(more);
        cluster = new ClusterInProcess(data, nodes, Durability.ASYNC, settings);
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap()));
        admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) nodes)))
                .all()
                .get();
    }

    private String bootstrap() {
        return cluster.node(1).bootstrap();
    }

    @AfterEach
    void stop() throws IOException {
        List.copyOf(members).forEach(Member::close);
        admin.close();
        cluster.close();
        assertThat(violations).isEmpty();
    }

    private Member modern() {
        return new Member(Map.of("group.protocol", "consumer"));
    }

    private Member classic(Class<?> assignor) {
        return new Member(Map.of("partition.assignment.strategy", assignor.getName(), "heartbeat.interval.ms", 50));
    }

    private ConsumerGroupDescription describe() throws Exception {
        return Objects.requireNonNull(
                admin.describeConsumerGroups(List.of(GROUP)).all().get().get(GROUP));
    }

    private void settle(GroupType type) {
        Wait.await("a stable " + type + " group").pollInSameThread().until(() -> {
            members.forEach(member -> member.consumer.poll(Duration.ofMillis(10)));
            if (!members.stream()
                    .allMatch(member -> member.consumer.assignment().size() == PARTITIONS / members.size())) {
                return false;
            }
            ConsumerGroupDescription group = describe();
            return group.type() == type
                    && group.groupState() == GroupState.STABLE
                    && group.members().size() == members.size();
        });
    }

    private void commit(Member member) {
        member.consumer.commitSync(
                Map.of(member.consumer.assignment().iterator().next(), new OffsetAndMetadata(0)));
    }

    /** A cooperative member can have its final partitions while it still rejoins. Its client refuses commits until then. */
    private void commitAfterRebalance() {
        Wait.await("a commit of every member")
                .pollInSameThread()
                .ignoreException(RebalanceInProgressException.class)
                .untilAsserted(() -> {
                    members.forEach(member -> member.consumer.poll(Duration.ofMillis(10)));
                    members.forEach(this::commit);
                });
    }

    @ParameterizedTest
    @ValueSource(classes = {RangeAssignor.class, CooperativeStickyAssignor.class})
    void aLiveGroupConvertsInBothDirections(Class<?> assignor, @TempDir Path data) throws Exception {
        start(data, 1, Map.of());
        classic(assignor);
        classic(assignor);
        settle(GroupType.CLASSIC);

        Member modern = modern();
        settle(GroupType.CONSUMER);
        assertThat(describe().members())
                .extracting(member -> member.upgraded().orElseThrow())
                .containsExactlyInAnyOrder(false, false, true);
        commitAfterRebalance();

        members.get(0).close();
        settle(GroupType.CONSUMER);
        classic(assignor);
        settle(GroupType.CONSUMER);
        modern.close();
        settle(GroupType.CLASSIC);
        commitAfterRebalance();
    }

    @Test
    void thePolicyCanForbidTheUpgrade(@TempDir Path data) throws Exception {
        start(data, 1, Map.of("group.consumer.migration.policy", "disabled"));
        classic(RangeAssignor.class);
        settle(GroupType.CLASSIC);
        Member modern = modern();
        assertThatThrownBy(() -> modern.consumer.poll(Wait.TIMEOUT))
                .hasMessageContaining("group.consumer.migration.policy");
    }

    @Test
    void aPatternFollowsANewTopicAndATransactionIsFencedByTheMemberEpoch(@TempDir Path data) throws Exception {
        start(data, 1, Map.of());
        Member member = modern();
        member.consumer.unsubscribe();
        member.consumer.subscribe(new SubscriptionPattern("ord.*"), member);
        settle(GroupType.CONSUMER);
        ConsumerGroupMetadata before = member.consumer.groupMetadata();

        admin.createTopics(List.of(new NewTopic("ordinals", 1, (short) 1)))
                .all()
                .get();
        TopicPartition added = new TopicPartition("ordinals", 0);
        Wait.await("the new topic is assigned").pollInSameThread().until(() -> {
            member.consumer.poll(Duration.ofMillis(10));
            return member.consumer.assignment().contains(added);
        });

        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap(), "transactional.id", "copy");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(0)), before);
            producer.sendOffsetsToTransaction(Map.of(added, new OffsetAndMetadata(0)), member.consumer.groupMetadata());
            assertThatThrownBy(() -> producer.sendOffsetsToTransaction(Map.of(added, new OffsetAndMetadata(0)), before))
                    .isInstanceOf(CommitFailedException.class);
        }
    }

    @Test
    void membersKeepTheirPartitionsWhenAStaticMemberOrTheCoordinatorRestarts(@TempDir Path data) throws Exception {
        start(data, 2, Map.of());
        Map<String, Object> fixed = Map.of("group.protocol", "consumer", "group.instance.id", "one");
        Member first = new Member(fixed);
        Member other = modern();
        settle(GroupType.CONSUMER);
        ConsumerGroupDescription before = describe();
        int revoked = other.revoked;

        first.close();
        new Member(fixed);
        settle(GroupType.CONSUMER);

        int coordinator = describe().coordinator().id();
        cluster.stop(coordinator);
        members.forEach(this::commit);
        settle(GroupType.CONSUMER);
        assertThat(describe().coordinator().id()).isNotEqualTo(coordinator);
        assertThat(describe().groupEpoch()).isEqualTo(before.groupEpoch());
        assertThat(other.revoked).isEqualTo(revoked);
    }
}
