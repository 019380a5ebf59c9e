package io.rowlock.broker.config.broker;

import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.SettingType;
import io.rowlock.broker.config.definition.ValueRule;

/** The broker setting of the erasure. Kafka does not have it. It can change at run time. */
public final class ErasureConfigs {
    public static final Setting INTERVAL_MS = Setting.named("log.erasure.interval.ms", SettingType.LONG, "21600000")
            .validatedBy(ValueRule.between(0, 31_536_000_000L))
            .documented("How often the cluster removes the remains of deleted records, in milliseconds. A quarter of"
                    + " backup-retention applies if that is less, and at least 1 s. 0 turns it off.");

    private ErasureConfigs() {}

    public static boolean contains(String name) {
        return INTERVAL_MS.name().equals(name);
    }
}
