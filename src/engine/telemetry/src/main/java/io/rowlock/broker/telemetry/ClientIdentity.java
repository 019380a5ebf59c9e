package io.rowlock.broker.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.api.ClientText;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.UUID;

/**
 * The client that sent a telemetry request. Its texts are safe as label values.
 *
 * @param software the name that the client gave in ApiVersions
 * @param port 0 if it is unknown
 */
public record ClientIdentity(
        UUID instance,
        String principal,
        String clientId,
        String software,
        String softwareVersion,
        String address,
        int port) {

    public ClientIdentity {
        principal = ClientText.printable(principal);
        clientId = ClientText.printable(clientId);
    }

    /** Identifies the client. It depends on the principal, because a client can send any instance id. */
    public UUID key() {
        return UUID.nameUUIDFromBytes((instance + principal).getBytes(UTF_8));
    }

    /** The values of {@link Series#CLIENT_LABELS}. */
    public List<String> labelValues() {
        return List.of(clientId, instanceId(), principal);
    }

    /** The instance id as Kafka's clients print it. */
    public String instanceId() {
        ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(instance.getMostSignificantBits())
                .putLong(instance.getLeastSignificantBits());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    }
}
