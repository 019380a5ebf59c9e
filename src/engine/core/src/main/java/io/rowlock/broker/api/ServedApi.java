package io.rowlock.broker.api;

import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import java.util.Objects;

/**
 * An API and its served versions, from {@code lowest} to {@code highest}.
 *
 * @param handler handles the request and response types of {@code key}
 */
public record ServedApi(ApiKey key, short lowest, short highest, ApiHandler<ApiMessage, ApiMessage> handler) {

    public ServedApi {
        if (lowest > highest || lowest < key.lowestVersion() || highest > key.highestStableVersion()) {
            throw new IllegalArgumentException(key.apiName() + " has no stable versions " + lowest + " to " + highest);
        }
    }

    @SuppressWarnings("unchecked") // The key reads only the handler's request type.
    static <Q extends ApiMessage, R extends ApiMessage> ServedApi of(
            ApiKey key, int lowest, int highest, AuthorizationRule<Q, R> rule, ApiHandler<Q, R> handler) {
        ApiHandler<?, ?> authorized = new AuthorizedHandler<>(Objects.requireNonNull(rule, "rule"), handler);
        return new ServedApi(key, (short) lowest, (short) highest, (ApiHandler<ApiMessage, ApiMessage>) authorized);
    }

    public boolean serves(short version) {
        return version >= lowest && version <= highest;
    }

    /**
     * The lowest advertised version. For Produce it is 0, although 0 to 2 are rejected: older versions of librdkafka
     * infer other broker features from it (KAFKA-18659).
     */
    public short lowestAdvertised() {
        return key == ApiKey.PRODUCE ? 0 : lowest;
    }
}
