package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AddPartitionsToTxnRequest;
import io.rowlock.protocol.message.AddPartitionsToTxnResponse;
import io.rowlock.protocol.message.AlterConfigsRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Kafka's admin APIs may do to a topic that a link copies. */
class LinkedTopicAdminTest {

    private static final LinkedTopic LINK = LinkedTopic.copying("link", new UUID(1, 2), new UUID(3, 4));
    private static final String STATE = "rowlock.link.state";

    private ClusterInProcess cluster;
    private TopicInfo topic;
    private Admin admin;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        cluster = new ClusterInProcess(data, 1, Durability.ASYNC, Map.of());
        topic = cluster.create(1, List.of(1), LINK.addTo(Map.of("flush.ms", "1000")));
        admin = Admin.create(Map.of("bootstrap.servers", cluster.node(1).bootstrap()));
    }

    @AfterEach
    void stop() throws IOException {
        admin.close();
        cluster.close();
    }

    @Test
    void onlyTheSourceChangesSettingsAddsPartitionsAndDeletesRecords() {
        AlterConfigOp compact =
                new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET);
        assertThatThrownBy(() -> admin.incrementalAlterConfigs(
                                Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()), List.of(compact)))
                        .all()
                        .get())
                .hasCauseInstanceOf(PolicyViolationException.class);
        assertThatThrownBy(() -> admin.createPartitions(Map.of(topic.name(), NewPartitions.increaseTo(2)))
                        .all()
                        .get())
                .hasCauseInstanceOf(PolicyViolationException.class);
        assertThatThrownBy(() -> admin.deleteRecords(
                                Map.of(new TopicPartition(topic.name(), 0), RecordsToDelete.beforeOffset(0)))
                        .all()
                        .get())
                .hasCauseInstanceOf(PolicyViolationException.class);
    }

    @Test
    void aTransactionCannotAddALinkedPartition() throws IOException {
        AddPartitionsToTxnRequest request = new AddPartitionsToTxnRequest()
                .setV3AndBelowTransactionalId("id")
                .setV3AndBelowTopics(List.of(new AddPartitionsToTxnRequest.AddPartitionsToTxnTopic()
                        .setName(topic.name())
                        .setPartitions(List.of(0))));
        try (BrokerClient client = new BrokerClient(cluster.node(1))) {
            AddPartitionsToTxnResponse response =
                    (AddPartitionsToTxnResponse) client.ask(ApiKey.ADD_PARTITIONS_TO_TXN, 3, request);
            assertThat(response.resultsByTopicV3AndBelow()
                            .get(0)
                            .resultsByPartition()
                            .get(0)
                            .partitionErrorCode())
                    .isEqualTo(ErrorCode.POLICY_VIOLATION.code());
        }
    }

    @Test
    void clientsNeitherSeeNorChangeTheLinkState() throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
        assertThat(Objects.requireNonNull(admin.describeConfigs(List.of(resource))
                                .all()
                                .get()
                                .get(resource))
                        .entries())
                .extracting(ConfigEntry::name)
                .contains("retention.ms")
                .noneMatch(name -> name.startsWith("rowlock.link"));
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(STATE, "promoted"), AlterConfigOp.OpType.SET);
        assertThatThrownBy(() -> admin.incrementalAlterConfigs(Map.of(resource, List.of(set)))
                        .all()
                        .get())
                .hasCauseInstanceOf(InvalidConfigurationException.class);
        AlterConfigOp delete = new AlterConfigOp(new ConfigEntry(STATE, ""), AlterConfigOp.OpType.DELETE);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(delete))).all().get();
        NewTopic forged = new NewTopic("forged", 1, (short) 1).configs(LINK.addTo(Map.of()));
        assertThatThrownBy(() -> admin.createTopics(List.of(forged)).all().get())
                .hasCauseInstanceOf(InvalidConfigurationException.class);

        try (BrokerClient client = new BrokerClient(cluster.node(1))) {
            AlterConfigsRequest replaceAll = new AlterConfigsRequest()
                    .setResources(List.of(new AlterConfigsRequest.AlterConfigsResource()
                            .setResourceType(ConfigResource.Type.TOPIC.id())
                            .setResourceName(topic.name())));
            client.ask(ApiKey.ALTER_CONFIGS, 2, replaceAll);
        }
        assertThat(cluster.topic(topic.id()).configs()).isEqualTo(LINK.addTo(Map.of("flush.ms", "1000")));
    }
}
