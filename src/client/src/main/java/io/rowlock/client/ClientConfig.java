package io.rowlock.client;

import io.rowlock.client.internal.network.BrokerAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * How a client finds its cluster and deals with its brokers.
 *
 * @param bootstrapServers the brokers to ask first, as {@code host:port}; the others are learnt from them. A prefix such as {@code
 *     PLAINTEXT://} is ignored
 * @param clientId what brokers call the client in their logs and quotas
 * @param requestTimeout how long a broker may take to answer; afterwards the connection to it counts as broken
 * @param connectTimeout how long a connection may take to come about
 * @param metadataAgeMax how old the client's knowledge of topics and leaders may get when nothing is wrong with it
 * @param reconnectBackoff the pause after a first failed connection; each further one doubles it
 * @param reconnectBackoffMax the longest such pause
 * @param retryBackoff the pause after a first failed request; each further one doubles it
 * @param retryBackoffMax the longest such pause
 * @param inProcess whether a broker in this process, such as a test's, is reached without a socket; nothing else changes by it
 */
public record ClientConfig(
        List<String> bootstrapServers,
        String clientId,
        Duration requestTimeout,
        Duration connectTimeout,
        Duration metadataAgeMax,
        Duration reconnectBackoff,
        Duration reconnectBackoffMax,
        Duration retryBackoff,
        Duration retryBackoffMax,
        boolean inProcess) {

    public ClientConfig {
        bootstrapServers = List.copyOf(bootstrapServers);
        if (bootstrapServers.isEmpty()) {
            throw new IllegalArgumentException("a client needs the address of at least one broker");
        }
        bootstrapServers.forEach(BrokerAddress::parse);
    }

    /**
     * With the defaults of Kafka's clients.
     *
     * @param bootstrapServers one or more, separated by commas
     */
    public static ClientConfig of(String bootstrapServers) {
        return new ClientConfig(
                Arrays.stream(bootstrapServers.split(","))
                        .map(String::strip)
                        .filter(server -> !server.isEmpty())
                        .toList(),
                "rowlock-client",
                Duration.ofSeconds(30),
                Duration.ofSeconds(10),
                Duration.ofMinutes(5),
                Duration.ofMillis(50),
                Duration.ofSeconds(1),
                Duration.ofMillis(100),
                Duration.ofSeconds(1),
                true);
    }

    public ClientConfig withClientId(String id) {
        return new ClientConfig(
                bootstrapServers,
                id,
                requestTimeout,
                connectTimeout,
                metadataAgeMax,
                reconnectBackoff,
                reconnectBackoffMax,
                retryBackoff,
                retryBackoffMax,
                inProcess);
    }

    public ClientConfig withRequestTimeout(Duration timeout) {
        return new ClientConfig(
                bootstrapServers,
                clientId,
                timeout,
                connectTimeout,
                metadataAgeMax,
                reconnectBackoff,
                reconnectBackoffMax,
                retryBackoff,
                retryBackoffMax,
                inProcess);
    }

    public ClientConfig withMetadataAgeMax(Duration age) {
        return new ClientConfig(
                bootstrapServers,
                clientId,
                requestTimeout,
                connectTimeout,
                age,
                reconnectBackoff,
                reconnectBackoffMax,
                retryBackoff,
                retryBackoffMax,
                inProcess);
    }

    public ClientConfig withInProcess(boolean allowed) {
        return new ClientConfig(
                bootstrapServers,
                clientId,
                requestTimeout,
                connectTimeout,
                metadataAgeMax,
                reconnectBackoff,
                reconnectBackoffMax,
                retryBackoff,
                retryBackoffMax,
                allowed);
    }

    public List<BrokerAddress> bootstrap() {
        return bootstrapServers.stream().map(BrokerAddress::parse).toList();
    }
}
