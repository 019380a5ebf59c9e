package io.rowlock.broker.security.peer;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.security.ClusterSecret;
import io.rowlock.broker.cluster.security.ClusterSecrets;
import io.rowlock.net.peer.PeerConnection;
import java.util.ArrayList;
import java.util.List;

/** The open connections that this node has authenticated. Thread-safe. */
final class OutgoingConnections {

    record Outgoing(PeerConnection connection, PeerAddress address, ClusterSecret secret) {

        /** Closes the connection if a new one would have another secret, or would have TLS. Its user connects again. */
        void closeIfOutdated(MetadataImage image) {
            boolean rotated = image.entries()
                    .get(ClusterSecrets.STORED)
                    .filter(secrets -> !secrets.current().equals(secret))
                    .isPresent();
            if (rotated || (!connection.isEncrypted() && address.usesTls(image))) {
                connection.close();
            }
        }
    }

    private final List<Outgoing> open = new ArrayList<>();

    void add(Outgoing outgoing) {
        synchronized (this) {
            open.add(outgoing);
        }
        outgoing.connection().closed().thenRun(() -> remove(outgoing));
    }

    private synchronized void remove(Outgoing outgoing) {
        open.remove(outgoing);
    }

    void closeOutdated(MetadataImage image) {
        all().forEach(outgoing -> outgoing.closeIfOutdated(image));
    }

    private synchronized List<Outgoing> all() {
        return List.copyOf(open);
    }
}
