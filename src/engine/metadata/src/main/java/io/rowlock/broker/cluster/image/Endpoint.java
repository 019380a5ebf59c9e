package io.rowlock.broker.cluster.image;

/**
 * The advertised address of a node's listener.
 *
 * @param host the name or address that clients use, which may differ from the bound one
 * @param port 1 to 65535
 * @param protocol the name of Kafka's security protocol, such as {@code PLAINTEXT}, or {@link #SELF_SIGNED_SSL}
 */
public record Endpoint(String host, int port, String protocol) {

    /** The protocol of a peer listener that uses TLS with a key of its own. Release 1.2.0 connects to it in plaintext. */
    public static final String SELF_SIGNED_SSL = "SELF_SIGNED_SSL";

    public boolean isSelfSigned() {
        return protocol.equals(SELF_SIGNED_SSL);
    }

    /** The protocol as Kafka's tools know it. */
    public String kafkaProtocol() {
        return isSelfSigned() ? "SSL" : protocol;
    }
}
