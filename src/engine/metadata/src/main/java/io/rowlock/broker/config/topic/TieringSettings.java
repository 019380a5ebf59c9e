package io.rowlock.broker.config.topic;

import io.rowlock.broker.config.definition.Setting;
import java.util.function.Function;

/**
 * A topic's effective {@link TieringConfigs}.
 *
 * @param localRetentionMs -1 is no limit, as in the next one
 */
public record TieringSettings(
        boolean enabled,
        boolean copyDisabled,
        long localRetentionMs,
        long localRetentionBytes,
        boolean continuesInOutage) {

    public static TieringSettings of(Function<Setting, String> values) {
        return new TieringSettings(
                Boolean.parseBoolean(values.apply(TieringConfigs.ENABLE)),
                Boolean.parseBoolean(values.apply(TieringConfigs.COPY_DISABLE)),
                local(values, TieringConfigs.LOCAL_RETENTION_MS, TopicConfigs.RETENTION_MS),
                local(values, TieringConfigs.LOCAL_RETENTION_BYTES, TopicConfigs.RETENTION_BYTES),
                values.apply(TieringConfigs.OUTAGE_POLICY).equals("continue"));
    }

    private static long local(Function<Setting, String> values, Setting local, Setting total) {
        long limit = Long.parseLong(values.apply(local));
        return limit == TieringConfigs.SAME_AS_TOTAL ? Long.parseLong(values.apply(total)) : limit;
    }
}
