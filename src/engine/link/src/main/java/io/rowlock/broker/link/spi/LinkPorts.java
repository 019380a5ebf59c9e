package io.rowlock.broker.link.spi;

import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.link.source.LinkClient;
import io.rowlock.broker.link.source.LinkKeyring;
import io.rowlock.broker.link.source.LinkKeys;
import io.rowlock.broker.link.source.SourceNetworks;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.ports.Clock;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The adapters that links run on.
 *
 * @param copiers in addition to the engine's own
 * @param storedSeals whether this node's metadata snapshot has a topic's seal. Always true for a broker that stores no snapshot
 */
public record LinkPorts(
        SourceNetworks networks,
        LinkReportStore reports,
        List<MetadataCopier> copiers,
        LinkKeyring keyring,
        Predicate<UUID> storedSeals) {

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
                LinkKeyring.none(),
                topic -> true);
    }

    public LinkKeys keys() {
        return keyring.keys();
    }

    /** See {@link LinkClient#open}. */
    public LinkClient open(LinkDefinition link, Clock clock) {
        return LinkClient.open(link, keys(), networks, clock);
    }
}
