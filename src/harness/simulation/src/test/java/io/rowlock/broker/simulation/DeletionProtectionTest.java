package io.rowlock.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.admin.configs.ResourceTypes;
import io.rowlock.broker.cluster.store.DeleteTopicResult;
import io.rowlock.broker.config.topic.DeletionProtection;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.link.LinkOperation;
import io.rowlock.protocol.message.AlterLinkRequest;
import io.rowlock.protocol.message.PreviewConfigsRequest;
import io.rowlock.protocol.message.PreviewConfigsResponse;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SafetyTier
class DeletionProtectionTest {
    private static final String ORDERS = "orders";

    @AutoClose
    final QuietLog quiet = new QuietLog("io.rowlock");

    private final SimSite site = new SimSite(1, Map.of(), null);
    private final SimSite standby = new SimSite(2, Map.of(), site);

    private void start(Map<String, String> configs) {
        site.create(ORDERS, BackupScenarios.with(configs, "segment.ms", "500"));
        site.restart();
        write(4);
    }

    private void write(int count) {
        IntStream.range(0, count).forEach(i -> site.write(ORDERS, "a"));
    }

    private static void protect(SimSite cluster, boolean on) {
        assertThat(cluster.alter(ORDERS, DeletionProtection.NAME, Boolean.toString(on)))
                .isEqualTo(ErrorCode.NONE);
    }

    private void link() {
        standby.linkFrom(site, ORDERS);
        site.advance(10);
    }

    @Test
    void noDefaultReachesAProtectedTopic() {
        start(Map.of());
        protect(site, true);
        assertThat(site.alter("", "log.cleanup.policy", "compact,delete")).isEqualTo(ErrorCode.NONE);
        assertThat(site.alter("", "log.retention.bytes", "1")).isEqualTo(ErrorCode.NONE);
        site.world.settings.put("log.retention.ms", "1");
        site.restart();
        assertThat(Wait.result(
                        site.store().deleteTopics(List.of(site.topic(ORDERS).id()))))
                .containsExactly(new DeleteTopicResult.Protected());
        protect(site, false);
        site.advance(3);
        assertThat(site.read(ORDERS)).hasSize(4);
    }

    @Test
    void evictedRecordsAreCountedAndProtected() {
        start(BackupScenarios.with(BackupSimulation.TIERED, "remote.log.delete.on.disable", "true"));
        site.advance(5);
        assertThat(evictedRecordsDeletedBy(ORDERS, "retention.ms", "1000")).isEqualTo(4);
        assertThat(evictedRecordsDeletedBy(ORDERS, "retention.ms", "3600000")).isZero();
        assertThat(evictedRecordsDeletedBy(ORDERS, "retention.bytes", "100")).isEqualTo(2);
        assertThat(evictedRecordsDeletedBy(ORDERS, "remote.storage.enable", "false"))
                .isEqualTo(4);
        assertThat(evictedRecordsDeletedBy("", "log.retention.ms", "1000")).isEqualTo(4);

        protect(site, true);
        assertThat(evictedRecordsDeletedBy("", "log.retention.ms", "1000")).isZero();
        assertThat(List.of(
                        site.alter(ORDERS, "remote.storage.enable", "false"),
                        site.alter(ORDERS, "remote.log.outage.policy", "continue"),
                        site.trim(ORDERS, 1)))
                .containsOnly(ErrorCode.POLICY_VIOLATION);
        assertThat(site.read(ORDERS)).hasSize(4);
    }

    private long evictedRecordsDeletedBy(String topic, String name, String value) {
        var request = new PreviewConfigsRequest()
                .setResourceType(topic.isEmpty() ? ResourceTypes.BROKER : ResourceTypes.TOPIC)
                .setResourceName(topic)
                .setConfigs(List.of(new PreviewConfigsRequest.PreviewedConfig()
                        .setName(name)
                        .setValue(value)));
        var response = site.call(0, request, PreviewConfigsResponse.class, each -> each.errorCode() == 0);
        assertThat(response.countedPartitions()).isEqualTo(response.affectedPartitions());
        assertThat(response.bucketRecords()).isEqualTo(response.records());
        return response.records();
    }

    @Test
    void aProtectedCopyFollowsItsOwnRetentionButNoTrim() {
        start(Map.of("retention.bytes", "700"));
        site.write(ORDERS, "before the link", "b");
        assertThat(site.trim(ORDERS, 5)).isEqualTo(ErrorCode.NONE);
        protect(site, true);
        link();
        assertThat(standby.start(ORDERS)).isEqualTo(5);

        write(3);
        protect(site, false);
        assertThat(site.trim(ORDERS, 8)).isEqualTo(ErrorCode.NONE);
        assertThat(site.alter(ORDERS, "retention.bytes", "140")).isEqualTo(ErrorCode.NONE);
        site.advance(40);
        assertThat(standby.start(ORDERS)).isEqualTo(5);

        write(11);
        site.advance(5);
        assertThat(standby.start(ORDERS)).as("10 batches of 70 bytes remain").isEqualTo(10);

        protect(standby, false);
        site.advance(40);
        assertThat(standby.start(ORDERS)).isEqualTo(site.start(ORDERS)).isEqualTo(18);
        assertThat(standby.topic(ORDERS).configs()).containsEntry("retention.bytes", "140");
    }

    @Test
    void aProtectedCompactedCopyDoesNotBecomeTiered() {
        start(Map.of("cleanup.policy", "compact"));
        link();
        protect(standby, true);
        assertThat(List.of(
                        site.alter(ORDERS, "cleanup.policy", "delete"),
                        site.alter(ORDERS, "remote.storage.enable", "true")))
                .containsOnly(ErrorCode.NONE);
        site.advance(40);

        assertThat(standby.topic(ORDERS).configs())
                .containsEntry("cleanup.policy", "compact")
                .doesNotContainEntry("remote.storage.enable", "true");
        protect(standby, false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aProtectedCopyWaitsInsteadOfDeletingEverything(boolean failsOver) {
        start(Map.of());
        link();
        protect(standby, true);
        standby.node.kill();
        write(3);
        assertThat(site.trim(ORDERS, 6)).isEqualTo(ErrorCode.NONE);
        standby.restart();
        site.advance(40);
        assertThat(standby.problems()).anyMatch(each -> each.message().contains(DeletionProtection.NAME));

        if (failsOver) {
            standby.link(LinkOperation.FAILOVER, new AlterLinkRequest());
        } else {
            protect(standby, false);
        }
        site.advance(10);
        assertThat(standby.read(ORDERS, 0, standby.start(ORDERS)).keySet())
                .isEqualTo(failsOver ? Set.of(0L, 1L, 2L, 3L) : Set.of(6L));
    }
}
