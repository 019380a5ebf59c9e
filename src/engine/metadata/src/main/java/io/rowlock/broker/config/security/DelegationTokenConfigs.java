package io.rowlock.broker.config.security;

import static io.rowlock.broker.config.definition.SettingType.LONG;
import static io.rowlock.broker.config.definition.SettingType.PASSWORD;
import static io.rowlock.broker.config.definition.ValueRule.atLeast;

import io.rowlock.broker.config.SettingLayers;
import io.rowlock.broker.config.definition.Importance;
import io.rowlock.broker.config.definition.Setting;
import java.util.List;

/** The broker settings of delegation tokens. */
public final class DelegationTokenConfigs {

    private static final Setting SECRET_KEY = Setting.named("delegation.token.secret.key", PASSWORD, null)
            .documented("The key from which the HMACs of delegation tokens are derived. All nodes need the same one."
                    + " Without it, delegation tokens are off.");

    private static final Setting MAX_LIFETIME_MS = Setting.named("delegation.token.max.lifetime.ms", LONG, "604800000")
            .validatedBy(atLeast(1))
            .documented("The age in milliseconds beyond which a delegation token cannot be renewed.");

    private static final Setting EXPIRY_TIME_MS = Setting.named("delegation.token.expiry.time.ms", LONG, "86400000")
            .validatedBy(atLeast(1))
            .documented("The time in milliseconds for which a new or renewed delegation token is valid.");

    private static final Setting CHECK_INTERVAL_MS = Setting.named(
                    "delegation.token.expiry.check.interval.ms", LONG, "3600000")
            .validatedBy(atLeast(1))
            .importance(Importance.LOW)
            .documented("The time in milliseconds between two removals of expired delegation tokens.");

    public static final List<Setting> ALL = List.of(SECRET_KEY, MAX_LIFETIME_MS, EXPIRY_TIME_MS, CHECK_INTERVAL_MS);

    private DelegationTokenConfigs() {}

    public static DelegationTokenSettings read(SettingLayers layers) {
        String key = layers.valueOrNull(SECRET_KEY);
        return new DelegationTokenSettings(
                key == null || key.isEmpty() ? null : key,
                Long.parseLong(layers.value(MAX_LIFETIME_MS)),
                Long.parseLong(layers.value(EXPIRY_TIME_MS)),
                layers.durationOf(CHECK_INTERVAL_MS));
    }
}
