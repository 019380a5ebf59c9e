package io.rowlock.broker.config.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.SettingSource;
import io.rowlock.broker.config.SettingValue;
import io.rowlock.broker.config.SettingValue.Candidate;
import io.rowlock.broker.config.group.GroupSettings.DeadLetters;
import io.rowlock.broker.config.group.GroupSettings.Membership;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupDefaultsTest {

    private static final GroupDefaults DEFAULTS = BrokerSettings.DEFAULTS.groupDefaults();

    @Test
    void theDefaultsAreKafkasExceptThatAQueueLosesNothing() {
        Membership unlimited = new Membership(45_000, 5_000, 1_000, Integer.MAX_VALUE);
        assertThat(DEFAULTS.settings())
                .isEqualTo(new GroupSettings(
                        new GroupSettings.Consumer(unlimited, List.of("uniform", "range"), true, true),
                        new GroupSettings.Share(
                                new Membership(45_000, 5_000, 1_000, 200),
                                30_000,
                                20,
                                2_000,
                                OffsetReset.EARLIEST,
                                true,
                                true,
                                new DeadLetters(null, true, "dlq.", true),
                                2_000,
                                RetryBackoff.DEFAULT),
                        new GroupSettings.Streams(unlimited, 0, 2, 3_000, 60_000, 10_000, List.of())));
    }

    @Test
    void aGroupsValueWinsOverTheDynamicAndTheStaticOne() {
        GroupDefaults defaults = BrokerSettings.of(Map.of("group.share.assignment.interval.ms", "1"))
                .with(BrokerOverrides.NONE.withAllNodes(Map.of("group.share.assignment.interval.ms", "2")), 1)
                .groupDefaults();
        Map<String, String> own = defaults.accept(
                Map.of("share.assignment.interval.ms", " 3", "share.auto.offset.reset", "by_duration:PT1M"));

        assertThat(defaults.settings().share().membership().assignmentIntervalMs())
                .isEqualTo(2);
        assertThat(defaults.resolve(own).share().membership().assignmentIntervalMs())
                .isEqualTo(3);
        assertThat(defaults.resolve(own).share().autoOffsetReset())
                .isEqualTo(new OffsetReset(OffsetReset.Strategy.BY_DURATION, 60_000));
        assertThat(defaults.describe(own))
                .filteredOn(value -> value.setting().name().equals("share.assignment.interval.ms"))
                .flatMap(SettingValue::candidates)
                .extracting(Candidate::source)
                .containsExactly(
                        SettingSource.DYNAMIC_GROUP_CONFIG,
                        SettingSource.DYNAMIC_DEFAULT_BROKER_CONFIG,
                        SettingSource.STATIC_BROKER_CONFIG,
                        SettingSource.DEFAULT_CONFIG);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            consumer.session.timeout.ms        | 44999             | group.consumer.min.session.timeout.ms
            share.heartbeat.interval.ms        | 15001             | must be in the range 5000 to 15000
            share.delivery.count.limit         | 26                | group.share.max.delivery.count.limit
            share.record.lock.duration.ms      | soon              | Invalid value soon
            streams.num.standby.replicas       | 3                 | group.streams.max.standby.replicas
            share.auto.offset.reset            | none              | earliest, latest, or by_duration:
            share.auto.offset.reset            | by_duration:-PT1H | earliest, latest, or by_duration:
            share.auto.offset.reset            | by_duration:1h    | earliest, latest, or by_duration:
            share.isolation.level              | serializable      | one of read_committed, read_uncommitted
            errors.deadletterqueue.topic.name  | __dlq             | does not start with __
            errors.deadletterqueue.topic.name  | dlq/a             | ASCII letters
            streams.rack.aware.assignment.tags | zone, zone        | distinct tag names
            streams.assignor.name              | other             | one of sticky
            share.isolation.levl               | read_committed    | did you mean share.isolation.level?
            """)
    void invalidValuesAreRejected(String name, String value, String message) {
        assertThatThrownBy(() -> DEFAULTS.accept(Map.of(name, value)))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining(message);
    }

    @Test
    void noSettingAcceptsANulCharacter() {
        GroupConfigs.all()
                .forEach(setting -> assertThatThrownBy(() -> DEFAULTS.accept(Map.of(setting.name(), "1\0x")))
                        .isInstanceOf(InvalidSettingException.class));
    }

    @Test
    void theSessionTimeoutMustExceedTheHeartbeatInterval() {
        GroupDefaults defaults = BrokerSettings.of(Map.of("group.share.min.session.timeout.ms", "1"))
                .groupDefaults();
        assertThatThrownBy(() -> defaults.accept(Map.of("share.session.timeout.ms", "5000")))
                .hasMessageStartingWith("share.session.timeout.ms must be greater than share.heartbeat.interval.ms");
    }

    @Test
    void aBrokersDefaultMustBeWithinItsBounds() {
        assertThatThrownBy(() -> BrokerSettings.of(Map.of("group.consumer.heartbeat.interval.ms", "100")))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("group.consumer.min.heartbeat.interval.ms");
    }

    @Test
    void aStoredValueOutsideThisNodesBoundsCountsAsTheNearestBound() {
        Map<String, String> own = Map.of("share.record.lock.duration.ms", "1000", "share.delivery.count.limit", "30");
        assertThat(DEFAULTS.resolve(own).share().recordLockDurationMs()).isEqualTo(15_000);
        assertThat(DEFAULTS.resolve(own).share().deliveryCountLimit()).isEqualTo(25);
    }

    @Test
    void aStoredValueOfALaterReleaseIsIgnored() {
        assertThat(DEFAULTS.resolve(Map.of("share.auto.offset.reset", "later", "share.later", "1")))
                .isEqualTo(DEFAULTS.settings());
    }

    @Test
    void theDefaultDeliveryLimitYieldsToABrokersBound() {
        String max = "group.share.max.delivery.count.limit";
        assertThat(BrokerSettings.of(Map.of(max, "10"))
                        .groupDefaults()
                        .settings()
                        .share()
                        .deliveryCountLimit())
                .isEqualTo(10);
        assertThatThrownBy(() -> BrokerSettings.of(Map.of(max, "5", "group.share.delivery.count.limit", "6")))
                .hasMessageContaining(max);
    }

    @Test
    void explicitValuesOfAQueueKeepTheirMeaning() {
        GroupSettings.Share share = DEFAULTS.resolve(DEFAULTS.accept(
                        Map.of("errors.deadletterqueue.topic.name", "", "share.retry.backoff.ms", "1000")))
                .share();

        assertThat(share.deadLetters().hasTopic()).isFalse();
        assertThat(share.retryBackoff().millisAfter(1)).isEqualTo(1_000);
        assertThat(share.retryBackoff().millisAfter(19)).isEqualTo(60_000);
    }
}
