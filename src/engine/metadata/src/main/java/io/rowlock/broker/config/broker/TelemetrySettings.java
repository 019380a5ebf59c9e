package io.rowlock.broker.config.broker;

import static io.rowlock.broker.config.definition.SettingType.INT;
import static io.rowlock.broker.config.definition.ValueRule.atLeast;

import io.rowlock.broker.config.SettingLayers;
import io.rowlock.broker.config.definition.Importance;
import io.rowlock.broker.config.definition.Setting;
import java.util.List;

/** The limits on the metrics that clients push (KIP-714). */
public record TelemetrySettings(int maxBytes, int maxSeries) {

    private static final Setting MAX_BYTES = Setting.named("telemetry.max.bytes", INT, "1048576")
            .validatedBy(atLeast(1))
            .importance(Importance.LOW)
            .documented("The largest push of client metrics, in bytes, both before and after decompression.");

    /** Rowlock's own. */
    private static final Setting MAX_SERIES = Setting.named("telemetry.max.series", INT, "20000")
            .validatedBy(atLeast(0))
            .importance(Importance.LOW)
            .documented("The most series of client metrics that a node keeps. It drops further ones.");

    static final List<Setting> ALL = List.of(MAX_BYTES, MAX_SERIES);

    public static TelemetrySettings read(SettingLayers layers) {
        return new TelemetrySettings(layers.intOf(MAX_BYTES), layers.intOf(MAX_SERIES));
    }
}
