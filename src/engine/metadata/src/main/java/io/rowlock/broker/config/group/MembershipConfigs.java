package io.rowlock.broker.config.group;

import static java.lang.Integer.MAX_VALUE;

import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.SettingType;
import io.rowlock.broker.config.definition.ValueRule;
import java.util.List;

/**
 * The settings that consumer, share and streams groups each have under their own prefix.
 *
 * @param maxSize a broker setting
 */
record MembershipConfigs(
        GroupSetting sessionTimeout,
        GroupSetting heartbeatInterval,
        GroupSetting assignmentInterval,
        GroupSetting assignorOffload,
        Setting maxSize) {

    static final MembershipConfigs CONSUMER = of("consumer", MAX_VALUE, ValueRule.atLeast(1));
    static final MembershipConfigs SHARE = of("share", 200, ValueRule.between(1, 1000));
    static final MembershipConfigs STREAMS = of("streams", MAX_VALUE, ValueRule.atLeast(1));
    static final List<MembershipConfigs> ALL = List.of(CONSUMER, SHARE, STREAMS);

    private static MembershipConfigs of(String type, int maxSize, ValueRule sizeRule) {
        return new MembershipConfigs(
                GroupSetting.number(
                                type + ".session.timeout.ms",
                                45_000,
                                1,
                                MAX_VALUE,
                                "The time without a heartbeat after which a member is removed, in milliseconds.")
                        .withMin(45_000, 1, MAX_VALUE)
                        .withMax(60_000, 1, MAX_VALUE),
                GroupSetting.number(
                                type + ".heartbeat.interval.ms",
                                5_000,
                                1,
                                MAX_VALUE,
                                "The interval at which members send heartbeats, in milliseconds.")
                        .withMin(5_000, 1, MAX_VALUE)
                        .withMax(15_000, 1, MAX_VALUE),
                GroupSetting.number(
                                type + ".assignment.interval.ms",
                                1_000,
                                0,
                                MAX_VALUE,
                                "The minimum time between two target assignments, in milliseconds.")
                        .withMin(0, 0, MAX_VALUE)
                        .withMax(15_000, 0, MAX_VALUE),
                GroupSetting.of(Setting.named(type + ".assignor.offload.enable", SettingType.BOOLEAN, "true")
                                .notEffective("large assignments always run on a worker thread")
                                .documented("Whether the assignor runs on a background thread."))
                        .asInternal(),
                Setting.named("group." + type + ".max.size", SettingType.INT, Integer.toString(maxSize))
                        .validatedBy(sizeRule)
                        .documented("The maximum number of members in a " + type + " group."));
    }

    List<GroupSetting> groupSettings() {
        return List.of(sessionTimeout, heartbeatInterval, assignmentInterval, assignorOffload);
    }
}
