package io.rowlock.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.rowlock.client.admin.BrokerAddress;
import io.rowlock.client.admin.GroupListing;
import io.rowlock.client.share.ShareOffset;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeClusterRequest;
import io.rowlock.protocol.message.DescribeClusterResponse;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Uni;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The admin client's operations on topics, groups and offsets, against the embedded broker. */
class EmbeddedAdminTest extends BrokerContract {

    @Override
    TestServer start(Path home) {
        return TestServer.embedded(home);
    }

    private static <T> T await(Uni<T> result) {
        return result.await().atMost(PATIENCE);
    }

    private static void assertRejected(Uni<?> result, ErrorCode error) {
        assertThatThrownBy(() -> await(result))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        why -> assertThat(why.errorCode()).isEqualTo(error));
    }

    private String group() {
        return "group-of-" + topic;
    }

    /** Creates the topic with one partition, and returns that partition. */
    private TopicPartition createWithRecords(int count) {
        await(client.admin().createTopics(List.of(NewTopic.of(topic).withPartitions(1))));
        Producer producer = client.producer(ProducerConfig.defaults());
        for (int i = 0; i < count; i++) {
            await(producer.send(OutgoingRecord.of(topic, null, bytes(i))));
        }
        await(producer.close(PATIENCE));
        return new TopicPartition(topic, 0);
    }

    @Test
    void addsPartitionsAndDeletesTopics() {
        Admin admin = client.admin();
        createWithRecords(0);

        await(admin.addPartitions(topic, 3));
        assertThat(await(admin.describeTopics(List.of(topic))))
                .containsOnly(entry(topic, new TopicDescription(topic, 3, 1)));
        assertRejected(admin.addPartitions(topic, 3), ErrorCode.INVALID_PARTITIONS);

        await(admin.deleteTopics(List.of(topic, topic, topic + "-missing")));
        assertThat(await(admin.topics())).doesNotContain(topic);
        assertRejected(admin.addPartitions(topic, 4), ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertRejected(admin.topicConfigs(topic), ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void setsAndResetsTopicConfigsAllOrNone() {
        Admin admin = client.admin();
        await(admin.createTopics(List.of(new NewTopic(topic, 1, 1, Map.of("cleanup.policy", "compact")))));
        assertThat(await(admin.topicConfigs(topic))).containsEntry("cleanup.policy", "compact");

        await(admin.alterTopicConfigs(topic, Map.of("retention.ms", "60000"), List.of("cleanup.policy")));
        assertRejected(
                admin.alterTopicConfigs(topic, Map.of("segment.ms", "soon"), List.of("retention.ms")),
                ErrorCode.INVALID_CONFIG);

        assertThat(await(admin.topicConfigs(topic)))
                .contains(entry("retention.ms", "60000"), entry("cleanup.policy", "delete"));
    }

    @Test
    void altersCommittedOffsetsAndDeletesTheGroup() {
        Admin admin = client.admin();
        TopicPartition partition = createWithRecords(3);
        OffsetAndMetadata offset = new OffsetAndMetadata(1, 0, "note");

        await(admin.alterCommittedOffsets(group(), Map.of(partition, offset)));
        assertThat(await(admin.committedOffsets(group()))).containsOnly(entry(partition, offset));
        assertThat(await(admin.lag(group()))).containsOnly(entry(partition, 2L));
        assertThat(await(admin.groups()))
                .containsEntry(group(), new GroupListing(group(), GroupListing.CLASSIC, "Empty"));

        await(admin.alterCommittedOffsets(group(), Map.of(partition, OffsetAndMetadata.of(9))));
        assertThat(await(admin.lag(group()))).containsOnly(entry(partition, 0L));

        await(admin.deleteGroup(group()));
        assertThat(await(admin.groups())).doesNotContainKey(group());
    }

    @Test
    void theLagIncludesPartitionsWithoutACommit() {
        Admin admin = client.admin();
        TopicPartition unread = createWithRecords(3);
        TopicPartition added = new TopicPartition(topic, 1);
        await(admin.addPartitions(topic, 2));

        await(admin.alterCommittedOffsets(group(), Map.of(added, OffsetAndMetadata.of(0))));

        assertThat(await(admin.lag(group()))).containsOnly(entry(unread, 3L), entry(added, 0L));
    }

    @Test
    void altersShareOffsets() {
        Admin admin = client.admin();
        TopicPartition partition = createWithRecords(3);

        await(admin.alterShareOffsets(group(), Map.of(partition, 1L)));

        assertThat(await(admin.shareOffsets(group()))).containsOnly(entry(partition, new ShareOffset(1, 2)));
        assertThat(await(admin.lag(group()))).containsOnly(entry(partition, 2L));
        assertThat(await(admin.groups()))
                .containsEntry(group(), new GroupListing(group(), GroupListing.SHARE, "Empty"));
    }

    @ParameterizedTest
    @ValueSource(strings = {GroupListing.CLASSIC, GroupListing.CONSUMER})
    void describesAnActiveGroupAndCannotChangeIt(String type) {
        Admin admin = client.admin();
        TopicPartition partition = createWithRecords(0);
        GroupProtocol protocol = type.equals(GroupListing.CLASSIC) ? GroupProtocol.classic() : GroupProtocol.consumer();
        Member member =
                new Member(client, GroupConfig.of(group()), Subscription.topics(List.of(topic)), protocol).begin();
        member.awaitPartitions(1);

        Wait.until(
                "the member has its partition",
                () -> await(admin.groupMembers(group())).stream()
                        .anyMatch(each -> each.partitions().equals(List.of(partition))));
        assertThat(await(admin.groups()))
                .hasEntrySatisfying(group(), listed -> assertThat(listed.type()).isEqualTo(type));
        assertRejected(admin.deleteGroup(group()), ErrorCode.NON_EMPTY_GROUP);
        assertRejected(
                admin.alterCommittedOffsets(group(), Map.of(partition, OffsetAndMetadata.of(0))),
                ErrorCode.UNKNOWN_MEMBER_ID);
        member.close();
    }

    @Test
    void aMissingGroupHasNoMembersAndNoOffsets() {
        Admin admin = client.admin();

        await(admin.deleteGroup(group()));

        assertThat(await(admin.groupMembers(group()))).isEmpty();
        assertThat(await(admin.committedOffsets(group()))).isEmpty();
        assertThat(await(admin.shareOffsets(group()))).isEmpty();
        assertThat(await(admin.lag(group()))).isEmpty();
    }

    @Test
    void sendsAnyRequest() {
        BrokerAddress broker = BrokerAddress.parse(bootstrap());

        DescribeClusterResponse response =
                await(client.admin().send(broker, new DescribeClusterRequest(), DescribeClusterResponse.class));

        assertThat(response.brokers()).extracting(each -> each.port()).containsExactly(broker.port());
    }
}
