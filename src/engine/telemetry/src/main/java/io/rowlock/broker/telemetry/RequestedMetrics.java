package io.rowlock.broker.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.zip.CRC32C;

/**
 * What the subscriptions request of one client.
 *
 * @param prefixes of the metrics' names, sorted; or only {@link #ALL}
 */
public record RequestedMetrics(List<String> prefixes, int intervalMs) {

    static final String ALL = "*";

    /** The id with which the client pushes. All nodes compute the same one, so none has to remember it. */
    public int subscriptionId() {
        CRC32C crc = new CRC32C();
        crc.update((intervalMs + "," + String.join(",", prefixes)).getBytes(UTF_8));
        return (int) crc.getValue();
    }

    boolean includes(String name) {
        return prefixes.stream().anyMatch(prefix -> prefix.equals(ALL) || name.startsWith(prefix));
    }
}
