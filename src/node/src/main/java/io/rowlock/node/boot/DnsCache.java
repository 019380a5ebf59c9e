package io.rowlock.node.boot;

import java.security.Security;

/**
 * Shortens the JVM's DNS cache to 1 s, unless the operator has chosen a time. A replaced pod has a new address, and a
 * managed PostgreSQL moves its host name to the new primary.
 */
final class DnsCache {

    private static final String SECONDS = "1";
    /** The JDK's own {@code java.security} sets this, so it does not count as the operator's choice. */
    private static final String JDK_NEGATIVE_SECONDS = "10";

    private DnsCache() {}

    /** Call this before the first lookup, because the JVM reads the properties only once. */
    static void shorten() {
        if (Security.getProperty("networkaddress.cache.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", System.getProperty("sun.net.inetaddr.ttl", SECONDS));
        }
        String negative = Security.getProperty("networkaddress.cache.negative.ttl");
        if (negative == null || negative.equals(JDK_NEGATIVE_SECONDS)) {
            Security.setProperty(
                    "networkaddress.cache.negative.ttl", System.getProperty("sun.net.inetaddr.negative.ttl", SECONDS));
        }
    }
}
