package io.rowlock.broker.config;

/** The broker setting of the erasure. Kafka does not have it. It can change at run time. */
final class ErasureConfigs {
    static final Setting INTERVAL_MS = Setting.named("log.erasure.interval.ms", SettingType.LONG, "21600000")
            .validatedBy(ValueRule.between(0, 31_536_000_000L))
            .documented("How often the cluster removes the remains of deleted records, in milliseconds. A quarter of"
                    + " backup-retention applies if that is less, and at least 1 s. 0 turns it off.");

    private ErasureConfigs() {}

    static boolean contains(String name) {
        return INTERVAL_MS.name().equals(name);
    }
}
