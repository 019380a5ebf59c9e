package io.rowlock.broker.config.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.TopicSettings;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TieringRulesTest {

    private static final BrokerSettings BUCKET = BrokerSettings.DEFAULTS.withBucket();
    private static final Map<String, String> TIERED = Map.of("remote.storage.enable", "true");

    private static Map<String, String> parse(String pairs) {
        return Arrays.stream(pairs.split(" "))
                .map(pair -> pair.split("=", -1))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private static Map<String, String> tiered(String pairs) {
        return parse("remote.storage.enable=true " + pairs);
    }

    @Test
    void turningTieringOnNeedsABucket() {
        assertThatThrownBy(() -> TieringRules.check(Map.of(), TIERED, BrokerSettings.DEFAULTS))
                .hasMessageStartingWith("Tiered Storage functionality is disabled in the broker.");
    }

    @Test
    void aNodeWithoutABucketCanChangeATieredTopic() {
        assertThatCode(() -> TieringRules.check(TIERED, tiered("retention.ms=5"), BrokerSettings.DEFAULTS))
                .doesNotThrowAnyException();
    }

    @Test
    void turningTieringOffNeedsConsentToTheDeletion() {
        assertThatThrownBy(() -> TieringRules.check(TIERED, Map.of(), BUCKET))
                .hasMessageStartingWith("It is invalid to disable remote storage without deleting remote data.");
        assertThatCode(() -> TieringRules.check(TIERED, parse("remote.log.delete.on.disable=true"), BUCKET))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cleanup.policy=delete,compact                        | only supports topics with cleanup.policy=delete
            retention.ms=5 local.retention.ms=6                  | must not be more than retention.ms property value: 5
            retention.bytes=0 local.retention.bytes=1            | must not be more than retention.bytes property value: 0
            retention.ms=5 local.retention.ms=-1                 | must not be -1 as retention.ms value is set as 5.
            remote.log.copy.disable=true local.retention.ms=5    | `local.retention.ms` and `retention.ms` must be set
            remote.log.copy.disable=true local.retention.bytes=5 | `local.retention.bytes` and `retention.bytes` must be set
            remote.log.copy.disable=true local.retention.bytes=5 | Set `local.retention.bytes` to -2. Lowering `retention.bytes`
            """)
    void inconsistentValuesAreRejectedOnlyWhileTheTopicIsTiered(String pairs, String message) {
        assertThatThrownBy(() -> TieringRules.check(TIERED, tiered(pairs), BUCKET))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining(message);
        assertThatCode(() -> TieringRules.check(Map.of(), parse(pairs), BrokerSettings.DEFAULTS))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cleanup.policy=",
                "retention.ms=5 local.retention.ms=5",
                "retention.ms=-1 local.retention.ms=-1 local.retention.bytes=1",
                "remote.log.copy.disable=true retention.bytes=7 local.retention.bytes=7"
            })
    void consistentValuesAreAccepted(String pairs) {
        assertThatCode(() -> TieringRules.check(Map.of(), tiered(pairs), BUCKET))
                .doesNotThrowAnyException();
    }

    @Test
    void theBrokersLocalLimitsAreTheDefaults() {
        BrokerSettings broker = BrokerSettings.of(parse("log.local.retention.ms=60 log.local.retention.bytes=70"))
                .withBucket();
        assertThat(TopicSettings.resolve(TIERED, broker).tiering())
                .isEqualTo(new TieringSettings(true, false, 60, 70, false));
        assertThat(broker.ineffective()).isEmpty();
        assertThatThrownBy(() -> TieringRules.check(Map.of(), tiered("retention.ms=50"), broker))
                .hasMessageStartingWith("Invalid value 60 for configuration local.retention.ms");
    }
}
