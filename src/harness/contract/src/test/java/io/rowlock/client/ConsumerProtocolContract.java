package io.rowlock.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.client.Member.Event;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of members that use the consumer protocol (KIP-848). */
abstract class ConsumerProtocolContract extends BrokerContract {

    private static final int PARTITIONS = 4;

    private GroupConfig group() {
        return GroupConfig.of("group-of-" + topic).withHeartbeatInterval(Duration.ofMillis(100));
    }

    private Member join(GroupConfig group, GroupProtocol protocol) {
        return new Member(client, group, Subscription.topics(List.of(topic)), protocol).begin();
    }

    private Member join() {
        return join(group(), GroupProtocol.consumer());
    }

    private ConsumerGroupDescription describe() throws Exception {
        try (var admin = admin()) {
            return admin.describeConsumerGroups(List.of(group().id()))
                    .all()
                    .get()
                    .values()
                    .iterator()
                    .next();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    final void sharesAGroupWithAStockConsumerAndEveryRecordIsReadOnce(String stockProtocol) throws Exception {
        create(PARTITIONS, Map.of());
        SteadyStream stream = new SteadyStream(client.producer(ProducerConfig.defaults()), topic, PARTITIONS);
        Member ours = join();
        ours.awaitPartitions(PARTITIONS);
        stream.awaitFurther();
        StockMember stock = new StockMember(bootstrap(), group().id(), topic, stockSettings(stockProtocol));
        ours.awaitPartitions(2);
        stream.awaitFurther();
        stream.end();
        stock.awaitPartitions(2);
        assertThat(describe().type()).isEqualTo(GroupType.CONSUMER);
        assertThat(ours.events)
                .extracting(event -> event.what() + " " + event.partitions().size())
                .containsExactly("assigned 4", "revoked 2");

        List<Integer> numbers = new ArrayList<>(stock.close());
        ours.awaitPartitions(PARTITIONS);
        int sent = stream.sentTo(0).size() * PARTITIONS;
        Wait.until("all is read", () -> numbers.size() + ours.numbers().size() >= sent);
        numbers.addAll(ours.numbers());
        assertThat(numbers.stream().sorted().toList())
                .isEqualTo(IntStream.range(0, sent).boxed().toList());
        ours.close();
        assertThat(describe().members()).isEmpty();
    }

    private static Map<String, Object> stockSettings(String protocol) {
        return protocol.equals("classic") ? Map.of("heartbeat.interval.ms", 100) : Map.of("group.protocol", protocol);
    }

    @Test
    final void convertsAGroupOfClassicMembers() throws Exception {
        create(PARTITIONS, Map.of());
        Member classic = join(group(), GroupProtocol.classic());
        classic.awaitPartitions(PARTITIONS);
        Member next = join(group(), GroupProtocol.consumer().withRemoteAssignor("range"));
        next.awaitPartitions(2);
        classic.awaitPartitions(2);
        assertThat(describe().partitionAssignor()).isEqualTo("range");
        assertThat(classic.events).extracting(Event::what).doesNotContain("lost");
        classic.close();
        next.awaitPartitions(PARTITIONS);
        next.close();
    }

    @Test
    final void anUnknownAssignorFailsTheStream() {
        Consumer consumer = client.consumer(
                ConsumerConfig.defaults().withGroup(group()),
                Subscription.topics(List.of(topic)),
                RebalanceListener.NONE,
                GroupProtocol.consumer().withRemoteAssignor("fair").withFallback(true));
        assertThatThrownBy(() -> consumer.records().toUni().await().atMost(PATIENCE))
                .isInstanceOf(RefusedException.class)
                .hasMessageContainingAll("UNSUPPORTED_ASSIGNOR", "fair");
    }

    @Test
    final void aStaticMemberGetsItsPartitionsBack() {
        create(PARTITIONS, Map.of());
        Member other = join();
        other.awaitPartitions(PARTITIONS);
        Member first = join(group().withInstanceId("one"), GroupProtocol.consumer());
        first.awaitPartitions(2);
        Set<TopicPartition> before = first.consumer.assignment();
        // It cannot join until its predecessor has left.
        Member successor = join(group().withInstanceId("one"), GroupProtocol.consumer());
        first.close();
        successor.awaitPartitions(2);
        assertThat(successor.consumer.assignment()).isEqualTo(before);
        assertThat(other.events).extracting(Event::what).containsExactly("assigned", "revoked");
        successor.close();
        other.close();
    }

    /** RE2/J has no lookahead. */
    @Test
    final void aPatternHasJavasSyntax() {
        create(topic + "-in", 1, Map.of());
        create(topic + "-out", 1, Map.of());
        Member member = new Member(
                        client,
                        group(),
                        Subscription.matching(Pattern.compile(topic + "-(?!out).*")),
                        GroupProtocol.consumer())
                .begin();
        member.awaitPartitions(1);
        assertThat(member.consumer.assignment()).containsExactly(new TopicPartition(topic + "-in", 0));
        member.close();
    }

    @Test
    final void aTransactionCommitsOffsetsOnlyForTheCurrentOwner() {
        create(2, Map.of());
        Member first = join();
        first.awaitPartitions(2);
        GroupMetadata early = first.consumer.groupMetadata();
        Member second = join();
        second.awaitPartitions(1);
        Map<TopicPartition, OffsetAndMetadata> moved =
                Map.of(second.consumer.assignment().iterator().next(), OffsetAndMetadata.of(7));
        TransactionalProducer producer =
                client.transactionalProducer(ProducerConfig.defaults(), TransactionConfig.of(topic));

        assertThatThrownBy(() -> producer.withTransaction(tx -> tx.sendOffsets(moved, early))
                        .await()
                        .atMost(PATIENCE))
                .hasMessageContaining("ILLEGAL_GENERATION");
        Wait.until(
                "the former owner has its new epoch",
                () -> first.consumer.groupMetadata().generation() > early.generation());
        assertThatThrownBy(() -> producer.withTransaction(tx -> tx.sendOffsets(moved, first.consumer.groupMetadata()))
                        .await()
                        .atMost(PATIENCE))
                .isInstanceOf(NotAssignedException.class);
        producer.withTransaction(tx -> tx.sendOffsets(moved, second.consumer.groupMetadata()))
                .await()
                .atMost(PATIENCE);

        assertThat(second.consumer.committed(moved.keySet()).await().atMost(PATIENCE))
                .isEqualTo(moved);
        producer.close(PATIENCE).await().atMost(PATIENCE);
        first.close();
        second.close();
    }

    @Test
    @LongTier
    final void aMemberContinuesAfterItsCoordinatorRestarts() {
        create(1, Map.of());
        Member member = join();
        member.awaitPartitions(1);
        restart();
        // The embedded broker forgets its members. A member that reads the record and closes before its next heartbeat
        // is then fenced during its last commit, and stores nothing. A successful commit shows that it has rejoined.
        TopicPartition partition = new TopicPartition(topic, 0);
        Wait.await("the coordinator accepts the member")
                .atMost(SteadyStream.PATIENCE)
                .until(() -> member.consumer
                        .commit(Map.of(partition, OffsetAndMetadata.of(0)))
                        .replaceWith(true)
                        .onFailure(NotAssignedException.class)
                        .recoverWithItem(false)
                        .await()
                        .atMost(SteadyStream.PATIENCE));
        Producer producer = client.producer(ProducerConfig.defaults());
        producer.send(OutgoingRecord.of(topic, null, bytes("after"))).await().atMost(PATIENCE);
        Wait.until("the record is read", () -> !member.records().isEmpty());
        Member second = join();
        member.close();
        second.awaitPartitions(1);
        assertThat(second.consumer
                        .committed(second.consumer.assignment())
                        .await()
                        .atMost(PATIENCE))
                .hasSize(1)
                .hasEntrySatisfying(
                        partition, committed -> assertThat(committed.offset()).isEqualTo(1));
        second.close();
    }
}
