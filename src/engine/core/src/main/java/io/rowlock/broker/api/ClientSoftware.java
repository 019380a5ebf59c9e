package io.rowlock.broker.api;

import io.rowlock.protocol.message.ApiVersionsRequest;

/** The software that a client has named in ApiVersions, as an attachment of its connection. Event loop only. */
public final class ClientSoftware {

    /** Kafka's text for a client that has named none. */
    private static final String UNKNOWN = "unknown";

    private String name = UNKNOWN;
    private String version = UNKNOWN;

    private ClientSoftware() {}

    public static ClientSoftware of(RequestContext context) {
        return context.attachment(ClientSoftware.class, ClientSoftware::new);
    }

    void set(ApiVersionsRequest request) {
        name = ClientText.printable(request.clientSoftwareName());
        version = ClientText.printable(request.clientSoftwareVersion());
    }

    public String name() {
        return name;
    }

    public String version() {
        return version;
    }
}
