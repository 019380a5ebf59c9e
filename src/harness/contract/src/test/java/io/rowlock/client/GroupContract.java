package io.rowlock.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.entry;

import io.rowlock.client.Member.Event;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract of group members, among themselves and together with Kafka's consumers. */
abstract class GroupContract extends BrokerContract {

    private static final int PARTITIONS = 4;

    /** Members learn of a rebalance from their next heartbeat. */
    private static final Duration HEARTBEAT = Duration.ofMillis(200);

    private GroupConfig group() {
        return GroupConfig.of("group-of-" + topic).withHeartbeatInterval(HEARTBEAT);
    }

    private Member join(GroupConfig group) {
        return new Member(client, group, Subscription.topics(List.of(topic))).begin();
    }

    private SteadyStream stream() {
        return new SteadyStream(client.producer(ProducerConfig.defaults()), topic, PARTITIONS);
    }

    /** Asserts that the members together read each record exactly once. */
    private static void assertAllOnce(SteadyStream stream, List<Integer> numbers) {
        int sent = stream.sentTo(0).size() * PARTITIONS;
        assertThat(numbers.stream().sorted().toList())
                .isEqualTo(IntStream.range(0, sent).boxed().toList());
    }

    private static List<Integer> numbers(Member... members) {
        return Stream.of(members).flatMap(member -> member.numbers().stream()).toList();
    }

    /** Partitions that do not move stay assigned. The others are committed before their next owner gets them. */
    @ParameterizedTest
    @EnumSource
    final void membersComeAndGoAndEveryRecordIsReadOnce(Assignor assignor) throws Exception {
        create(PARTITIONS, Map.of());
        GroupConfig group = group().withAssignors(List.of(assignor));
        SteadyStream stream = stream();
        Member first = join(group);
        first.awaitPartitions(PARTITIONS);
        stream.awaitFurther();
        Member second = join(group);
        second.awaitPartitions(2);
        first.awaitPartitions(2);
        stream.awaitFurther();
        if (assignor == Assignor.COOPERATIVE_STICKY) {
            assertThat(first.events).extracting(Event::what).containsExactly("assigned", "revoked");
            assertThat(first.events)
                    .extracting(event -> event.partitions().size())
                    .containsExactly(PARTITIONS, 2);
        }
        first.close();
        second.awaitPartitions(PARTITIONS);
        stream.awaitFurther();
        stream.end();
        Wait.until(
                "all is read",
                () -> numbers(first, second).size() >= stream.sentTo(0).size() * PARTITIONS);
        assertAllOnce(stream, numbers(first, second));
        second.close();
    }

    @ParameterizedTest
    @EnumSource
    final void sharesAGroupWithStockConsumers(Assignor assignor) throws Exception {
        create(PARTITIONS, Map.of());
        GroupConfig group = group().withAssignors(List.of(assignor));
        Map<String, Object> stock = Map.of("heartbeat.interval.ms", (int) HEARTBEAT.toMillis());
        SteadyStream stream = stream();
        // The first member becomes the group leader.
        StockMember stockLeader = new StockMember(bootstrap(), group.id(), topic, stock);
        stockLeader.awaitPartitions(PARTITIONS);
        Member ours = join(group);
        ours.awaitPartitions(2);
        stockLeader.awaitPartitions(2);
        stream.awaitFurther();
        List<Integer> numbers = new ArrayList<>(stockLeader.close());
        ours.awaitPartitions(PARTITIONS);
        StockMember stockFollower = new StockMember(bootstrap(), group.id(), topic, stock);
        stockFollower.awaitPartitions(2);
        ours.awaitPartitions(2);
        stream.awaitFurther();
        ours.close();
        stockFollower.awaitPartitions(PARTITIONS);
        stream.awaitFurther();
        stream.end();
        Member last = join(group);
        last.awaitPartitions(2);
        numbers.addAll(stockFollower.close());
        last.awaitPartitions(PARTITIONS);
        numbers.addAll(ours.numbers());
        Wait.until(
                "all is read",
                () -> numbers.size() + last.numbers().size() >= stream.sentTo(0).size() * PARTITIONS);
        numbers.addAll(last.numbers());
        assertAllOnce(stream, numbers);
        last.close();
    }

    @Test
    final void aPartitionMovesOnlyAfterItsRevocationFinishes() throws Exception {
        create(PARTITIONS, Map.of());
        ConcurrentLinkedQueue<String> story = new ConcurrentLinkedQueue<>();
        CompletableFuture<Void> asked = new CompletableFuture<>();
        CompletableFuture<Void> done = new CompletableFuture<>();
        Member slow = new Member(client, group(), Subscription.topics(List.of(topic))) {
            @Override
            public Uni<Void> revoked(Consumer self, Set<TopicPartition> partitions) {
                asked.complete(null);
                return Uni.createFrom()
                        .completionStage(done)
                        .invoke(() -> story.add("given up"))
                        .chain(() -> super.revoked(self, partitions));
            }
        };
        slow.begin().awaitPartitions(PARTITIONS);
        Member next = new Member(client, group(), Subscription.topics(List.of(topic))) {
            @Override
            public Uni<Void> assigned(Consumer self, Set<TopicPartition> partitions) {
                partitions.forEach(partition -> story.add("got"));
                return super.assigned(self, partitions);
            }
        };
        next.begin();
        asked.join();
        // The group is stable again without these partitions. A member that did not wait would own them by now.
        Wait.until("the next one is a member", () -> isStable(group().id(), 2));
        done.complete(null);
        Wait.until("the next one has its share", () -> story.size() == 3);
        assertThat(story).containsExactly("given up", "got", "got");
        slow.close();
        next.close();
    }

    private boolean isStable(String group, int members) {
        try (var admin = admin()) {
            var described = admin.describeConsumerGroups(List.of(group))
                    .all()
                    .get()
                    .values()
                    .iterator()
                    .next();
            return described.groupState() == org.apache.kafka.common.GroupState.STABLE
                    && described.members().size() == members;
        } catch (InterruptedException | java.util.concurrent.ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    final void commitsApplyInOrderDespiteFailures() throws Exception {
        create(1, Map.of());
        TopicPartition partition = new TopicPartition(topic, 0);
        // Commits without membership, because a restarted broker may have lost its members.
        Member member = new Member(client, group(), Subscription.partitions(Map.of(partition, StartOffset.committed())))
                .begin();
        member.awaitPartitions(1);
        assertThat(member.consumer.committed(Set.of(partition)).await().atMost(PATIENCE))
                .isEmpty();
        List<CompletableFuture<Void>> commits = new ArrayList<>();
        for (int offset = 1; offset <= 1_000; offset++) {
            commits.add(member.consumer
                    .commit(Map.of(partition, new OffsetAndMetadata(offset, -1, "note " + offset)))
                    .subscribeAsCompletionStage());
            if (offset == 500) {
                restart();
            }
        }
        commits.forEach(CompletableFuture::join);
        assertThat(member.consumer.committed(Set.of(partition)).await().atMost(PATIENCE))
                .containsExactly(entry(partition, new OffsetAndMetadata(1_000, -1, "note 1000")));
        TopicPartition foreign = new TopicPartition(topic, 7);
        assertThat(catchThrowable(() -> member.consumer
                        .commit(Map.of(foreign, OffsetAndMetadata.of(1)))
                        .await()
                        .atMost(PATIENCE)))
                .isInstanceOfSatisfying(
                        NotAssignedException.class,
                        why -> assertThat(why.partitions()).containsExactly(foreign));
        member.close();
    }

    @Test
    final void anEvictedMemberLosesItsPartitionsAndRejoins() throws Exception {
        create(PARTITIONS, Map.of());
        Member member = join(group());
        member.awaitPartitions(PARTITIONS);
        try (var admin = admin()) {
            admin.removeMembersFromConsumerGroup(group().id(), new RemoveMembersFromConsumerGroupOptions())
                    .all()
                    .get();
        }
        Wait.until("it is a member again", () -> member.events.size() == 3);
        assertThat(member.events).extracting(Event::what).containsExactly("assigned", "lost", "assigned");
        assertThat(member.events).allMatch(event -> event.partitions().size() == PARTITIONS);
        member.close();
    }

    /** The other members see no rebalance. */
    @Test
    final void aStaticMemberComesBackToItsPartitions() throws Exception {
        create(PARTITIONS, Map.of());
        Member other = join(group().withInstanceId("other"));
        other.awaitPartitions(PARTITIONS);
        Member member = join(group().withInstanceId("one"));
        member.awaitPartitions(2);
        other.awaitPartitions(2);
        Set<TopicPartition> own = member.consumer.assignment();
        int events = other.events.size();
        member.close();
        Member again = join(group().withInstanceId("one"));
        again.awaitPartitions(2);
        assertThat(again.consumer.assignment()).isEqualTo(own);
        assertThat(other.events).hasSize(events);
        again.close();
        other.close();
    }

    @Test
    final void findsTopicsAndPartitionsThatAreNew() throws Exception {
        create(topic + "-a", 1, Map.of());
        RowlockClient curious =
                RowlockClient.create(vertx(), ClientConfig.of(bootstrap()).withMetadataAgeMax(Duration.ofMillis(300)));
        Subscription matching = Subscription.matching(Pattern.compile(Pattern.quote(topic) + "-."));
        Member member = new Member(curious, group(), matching).begin();
        member.awaitPartitions(1);
        create(topic + "-b", 1, Map.of());
        create(topic + "-other", 1, Map.of());
        member.awaitPartitions(2);
        try (var admin = admin()) {
            admin.createPartitions(Map.of(topic + "-b", NewPartitions.increaseTo(3)))
                    .all()
                    .get();
        }
        member.awaitPartitions(4);
        try (StockProducer producer = new StockProducer(bootstrap(), Map.of())) {
            producer.send(new ProducerRecord<>(topic + "-b", 2, null, bytes("new")));
        }
        Wait.until("the record is read", () -> member.records().size() == 1);
        member.close();
        curious.close().await().atMost(PATIENCE);
    }
}
