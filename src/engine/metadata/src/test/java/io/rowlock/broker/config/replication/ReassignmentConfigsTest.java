package io.rowlock.broker.config.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.broker.BrokerConfigs;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReassignmentConfigsTest {

    @ParameterizedTest
    @ValueSource(strings = {"cordoned.node.ids", "retiring.node.ids", "reassignment.throttled.rate"})
    void existOnlyAtRunTimeForAllNodes(String name) {
        Map<String, String> values = Map.of(name, "3");

        assertThat(BrokerSettings.DEFAULTS
                        .with(BrokerOverrides.NONE.withAllNodes(values), 1)
                        .describeAllNodes())
                .extracting(value -> value.setting().name())
                .containsExactly(name);
        assertThatThrownBy(() -> BrokerSettings.of(values)).hasMessageContaining("only at run time, for all nodes");
        assertThatThrownBy(() -> BrokerSettings.DEFAULTS.with(BrokerOverrides.NONE.withNode(1, values), 1))
                .hasMessageContaining("only at run time, for all nodes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "1,x", "-1", "03", "2147483648"})
    void rejectsAnythingButNodeIds(String value) {
        assertThatThrownBy(() -> BrokerConfigs.accept("cordoned.node.ids", value))
                .hasMessageEndingWith("write node ids, such as 3,4");
    }

    @Test
    void uncordonLeavesTheOtherNodesCordoned() {
        String ids = BrokerConfigs.accept("cordoned.node.ids", "4, 0 ,3");
        BrokerOverrides overrides = BrokerOverrides.NONE.withAllNodes(Map.of("cordoned.node.ids", ids));

        assertThat(ReassignmentConfigs.cordoned(
                        ReassignmentConfigs.uncordon(overrides, 3).allNodes()))
                .containsExactly(0, 4);
    }
}
