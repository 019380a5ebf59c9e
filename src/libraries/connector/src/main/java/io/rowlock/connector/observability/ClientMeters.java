package io.rowlock.connector.observability;

import io.rowlock.client.Admin;
import io.rowlock.client.Consumer;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.connector.attribute.ConnectorAttributesCommonConfiguration;
import io.rowlock.connector.compat.ForeignTypes;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/** Reports a channel's lag and rates under the names that Kafka's clients have in Micrometer. Without Micrometer, it does nothing. */
public interface ClientMeters {

    ClientMeters NONE = new ClientMeters() {};

    /** @param role {@code consumer} or {@code producer} */
    static ClientMeters of(String role, ConnectorAttributesCommonConfiguration config) {
        // Dashboards select by the client id, so this is the one of SmallRye's Kafka connector.
        String prefix =
                config.getClientIdPrefix().orElse(config.getClientId().isPresent() ? "" : "kafka-" + role + "-");
        String id = prefix + config.getClientId().orElseGet(config::getChannel);
        return ForeignTypes.HAS_MICROMETER ? MicrometerMeters.create(role, id, config.getChannel()) : NONE;
    }

    default void startProducer() {}

    /** @param consumers returns the channel's current consumers */
    default void startConsumers(Supplier<List<Consumer>> consumers, Admin admin) {}

    default void consumed(List<IncomingRecord> records) {}

    default void sent(OutgoingRecord record, boolean isWritten) {}

    default void blocked(List<Blockage> current) {}

    /** @param seconds the time for which no node has served the channel's database */
    default void unserved(DoubleSupplier seconds) {}

    /** Removes the meters. */
    default void close() {}
}
