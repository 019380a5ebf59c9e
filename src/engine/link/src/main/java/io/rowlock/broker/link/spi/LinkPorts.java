package io.rowlock.broker.link.spi;

import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.link.source.LinkClient;
import io.rowlock.broker.link.source.LinkKeyring;
import io.rowlock.broker.link.source.LinkKeys;
import io.rowlock.broker.link.source.SourceNetworks;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.ports.Clock;
import java.util.List;

/**
 * The adapters that links run on.
 *
 * @param copiers in addition to the engine's own
 */
public record LinkPorts(
        SourceNetworks networks, LinkReportStore reports, List<MetadataCopier> copiers, LinkKeyring keyring) {

    public LinkPorts {
        copiers = List.copyOf(copiers);
    }

    /** For a broker that has no client library, and so reaches only sources without TLS and SASL. */
    public static LinkPorts plaintext(PeerNetwork network) {
        return new LinkPorts(
                security -> {
                    if (!security.getOrDefault("security.protocol", "PLAINTEXT").equalsIgnoreCase("PLAINTEXT")) {
                        throw new IllegalArgumentException("an embedded broker links only to PLAINTEXT listeners");
                    }
                    return network;
                },
                LinkReportStore.NONE,
                List.of(),
                LinkKeyring.none());
    }

    public LinkKeys keys() {
        return keyring.keys();
    }

    /** See {@link LinkClient#open}. */
    public LinkClient open(LinkDefinition link, Clock clock) {
        return LinkClient.open(link, keys(), networks, clock);
    }
}
