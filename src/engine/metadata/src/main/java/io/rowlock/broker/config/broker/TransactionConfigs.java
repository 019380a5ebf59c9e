package io.rowlock.broker.config.broker;

import static io.rowlock.broker.config.definition.Importance.HIGH;
import static io.rowlock.broker.config.definition.Importance.LOW;
import static io.rowlock.broker.config.definition.SettingType.INT;
import static io.rowlock.broker.config.definition.ValueRule.atLeast;

import io.rowlock.broker.config.definition.Setting;
import java.time.Duration;
import java.util.List;
import java.util.function.ToIntFunction;

/** The broker settings of transactions. */
public final class TransactionConfigs {

    static final Setting MAX_TIMEOUT_MS = Setting.named("transaction.max.timeout.ms", INT, "900000")
            .validatedBy(atLeast(1))
            .importance(HIGH)
            .documented("The longest transaction.timeout.ms that a producer may request.");
    static final Setting ID_EXPIRATION_MS = Setting.named("transactional.id.expiration.ms", INT, "604800000")
            .validatedBy(atLeast(1))
            .importance(HIGH)
            .documented("How long an unused transactional id is kept, in milliseconds.");
    static final Setting EXPIRY_INTERVAL_MS = Setting.named(
                    "transaction.remove.expired.transaction.cleanup.interval.ms", INT, "3600000")
            .validatedBy(atLeast(1))
            .importance(LOW)
            .documented("The interval at which expired transactional ids are removed, in milliseconds.");
    /** Rowlock's own. */
    static final Setting MAX_IDS = Setting.named("transactional.id.max.count", INT, "200000")
            .validatedBy(atLeast(1))
            .importance(LOW)
            .documented(
                    "The number of transactional ids on a node at which a new one replaces the longest-idle finished one.");
    /** Rowlock's own. */
    static final Setting MAX_PARTITIONS = Setting.named("transaction.max.partitions", INT, "10000")
            .validatedBy(atLeast(1))
            .importance(LOW)
            .documented(
                    "The maximum number of partitions in one transaction. Further ones fail with POLICY_VIOLATION.");

    static final List<Setting> ALL =
            List.of(MAX_TIMEOUT_MS, ID_EXPIRATION_MS, EXPIRY_INTERVAL_MS, MAX_IDS, MAX_PARTITIONS);

    private TransactionConfigs() {}

    public static TransactionSettings read(ToIntFunction<Setting> value) {
        return new TransactionSettings(
                value.applyAsInt(MAX_TIMEOUT_MS),
                value.applyAsInt(ID_EXPIRATION_MS),
                Duration.ofMillis(value.applyAsInt(EXPIRY_INTERVAL_MS)),
                value.applyAsInt(MAX_IDS),
                value.applyAsInt(MAX_PARTITIONS));
    }
}
