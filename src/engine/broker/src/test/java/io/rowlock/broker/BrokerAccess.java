package io.rowlock.broker;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.outbox.leader.SinkReadService;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.protocol.message.SinkReadRequest;
import io.rowlock.protocol.message.SinkReadResponse;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Gives simulations access to a broker's package-private state. */
public final class BrokerAccess {
    private BrokerAccess() {}

    /** Whether it knows that others may have taken its place. */
    public static boolean isCutOff(Broker broker) {
        return broker.mayBeFenced();
    }

    public static boolean isTakenForDead(Broker broker) {
        return broker.isKnownFenced();
    }

    public static boolean sendsClientsAway(Broker broker) {
        return broker.shouldDisconnectClients();
    }

    /** What its listeners serve. */
    public static ApiTable apis(Broker broker) {
        return broker.apis();
    }

    /** Serves the request on the calling thread. */
    public static SinkReadResponse readAsSink(Broker broker, SinkReadRequest request) {
        return new SinkReadService(broker.partitions(), Runnable::run, new PeerRequests(0, () -> MetadataImage.EMPTY))
                .handle(request)
                .toCompletableFuture()
                .join();
    }

    /** The replica it holds, or null. */
    public static @Nullable Partition replica(Broker broker, UUID topicId, int index) {
        return broker.partitions().find(topicId, "", index).partition();
    }

    public static Map<AlertKind, String> alerts(Broker broker) {
        Map<AlertKind, String> alerts = new EnumMap<>(AlertKind.class);
        broker.report((kind, topic, message, details) -> alerts.put(
                kind, message + details.stream().map(each -> " " + each.text()).collect(Collectors.joining())));
        return alerts;
    }

    public static List<String> alertTopics(Broker broker, AlertKind wanted) {
        List<String> topics = new ArrayList<>();
        broker.report((kind, topic, message, details) -> {
            if (kind == wanted) {
                topics.add(topic);
            }
        });
        return topics;
    }
}
