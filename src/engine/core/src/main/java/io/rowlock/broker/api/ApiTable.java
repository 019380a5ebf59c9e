package io.rowlock.broker.api;

import io.rowlock.broker.access.acl.Authorizer;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The APIs and versions that this node serves on each kind of listener. Both dispatch and ApiVersions use this table,
 * so only served APIs are advertised. Immutable.
 */
public final class ApiTable {
    /** Inter-broker APIs, which client listeners must never serve. */
    private static final Set<ApiKey> INTER_BROKER_APIS = Set.of(
            ApiKey.INITIALIZE_SHARE_GROUP_STATE,
            ApiKey.READ_SHARE_GROUP_STATE,
            ApiKey.WRITE_SHARE_GROUP_STATE,
            ApiKey.DELETE_SHARE_GROUP_STATE,
            ApiKey.READ_SHARE_GROUP_STATE_SUMMARY);

    private final Map<ListenerKind, @Nullable ServedApi[]> byId;
    private final Authorizer authorizer;

    private ApiTable(Map<ListenerKind, @Nullable ServedApi[]> byId, Authorizer authorizer) {
        this.byId = byId;
        this.authorizer = authorizer;
    }

    /** The source of the rights that the rules of these APIs check. */
    public Authorizer authorizer() {
        return authorizer;
    }

    /** Returns the API with this id on that kind of listener, or null. The id may be unknown. */
    public @Nullable ServedApi find(ListenerKind kind, int id) {
        @Nullable ServedApi[] served = Objects.requireNonNull(byId.get(kind));
        return id >= 0 && id < served.length ? served[id] : null;
    }

    /** Returns all APIs on that kind of listener, ordered by id. */
    public List<ServedApi> served(ListenerKind kind) {
        return Arrays.stream(Objects.requireNonNull(byId.get(kind)))
                .filter(Objects::nonNull)
                .map(Objects::requireNonNull)
                .toList();
    }

    /** Collects the served APIs. */
    public static final class Builder {
        private final Map<ListenerKind, TreeMap<Integer, ServedApi>> declared = new EnumMap<>(ListenerKind.class);
        private BooleanSupplier collectsTelemetry = () -> false;

        public Builder() {
            for (ListenerKind kind : ListenerKind.values()) {
                declared.put(kind, new TreeMap<>());
            }
        }

        /** Serves every stable version of {@code key} on listeners of {@code kinds}. */
        public <Q extends ApiMessage, R extends ApiMessage> Builder serve(
                ApiKey key, AuthorizationRule<Q, R> rule, ApiHandler<Q, R> handler, ListenerKind... kinds) {
            return serve(key, key.lowestVersion(), key.highestStableVersion(), rule, handler, kinds);
        }

        /**
         * Serves some versions of {@code key} on listeners of {@code kinds}.
         *
         * @throws IllegalArgumentException if a version is not stable, the API is not for that kind of listener, or it is
         *     declared twice for one
         */
        public <Q extends ApiMessage, R extends ApiMessage> Builder serve(
                ApiKey key,
                int lowest,
                int highest,
                AuthorizationRule<Q, R> rule,
                ApiHandler<Q, R> handler,
                ListenerKind... kinds) {
            ServedApi api = ServedApi.of(key, lowest, highest, rule, handler);
            for (ListenerKind kind : kinds) {
                if (kind == ListenerKind.CLIENT && !isForClients(key)) {
                    throw new IllegalArgumentException(key.apiName() + " is not for clients");
                }
                if (Objects.requireNonNull(declared.get(kind)).put((int) key.id(), api) != null) {
                    throw new IllegalArgumentException(key.apiName() + " is declared twice for " + kind);
                }
            }
            return this;
        }

        /** Advertises the APIs of client telemetry only while {@code condition} holds. It runs on event loops. */
        public void advertiseTelemetryWhile(BooleanSupplier condition) {
            collectsTelemetry = condition;
        }

        /** Builds the table, and adds ApiVersions to every listener. */
        public ApiTable build(String clusterId, int nodeId, Supplier<MetadataImage> image, Authorizer authorizer) {
            Map<ListenerKind, @Nullable ServedApi[]> byId = new EnumMap<>(ListenerKind.class);
            for (ListenerKind kind : ListenerKind.values()) {
                TreeMap<Integer, ServedApi> served = new TreeMap<>(Objects.requireNonNull(declared.get(kind)));
                ApiVersionsHandler versions =
                        new ApiVersionsHandler(clusterId, nodeId, image, served.values(), collectsTelemetry);
                served.put((int) ApiKey.API_VERSIONS.id(), versions.api());
                @Nullable ServedApi[] all = new ServedApi[served.lastKey() + 1];
                served.forEach((id, api) -> all[id] = api);
                byId.put(kind, all);
            }
            return new ApiTable(byId, authorizer);
        }

        private static boolean isForClients(ApiKey key) {
            return key.listeners().contains(ApiKey.Listener.BROKER) && !INTER_BROKER_APIS.contains(key);
        }
    }
}
