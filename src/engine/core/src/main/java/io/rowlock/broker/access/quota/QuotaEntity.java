package io.rowlock.broker.access.quota;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The clients to which a quota applies: a user, a client id, both, or an IP address. Each part is {@link #ABSENT}, {@link #DEFAULT} or
 * {@linkplain #part a name}, and is stored in that form.
 */
public record QuotaEntity(String user, String clientId, String ip) {

    public static final String USER = "user";
    public static final String CLIENT_ID = "client-id";
    public static final String IP = "ip";

    public static final String ABSENT = "";
    public static final String DEFAULT = "*";

    /** @param name null for the default */
    public static String part(@Nullable String name) {
        return name == null ? DEFAULT : "=" + name;
    }

    /** The inverse of {@link #part}. */
    public static @Nullable String name(String part) {
        return part.equals(DEFAULT) ? null : part.substring(1);
    }

    /** @param parts by entity type */
    public static QuotaEntity of(Map<String, String> parts) {
        return new QuotaEntity(
                parts.getOrDefault(USER, ABSENT),
                parts.getOrDefault(CLIENT_ID, ABSENT),
                parts.getOrDefault(IP, ABSENT));
    }

    /** The parts that are not absent, by entity type. */
    public Map<String, String> parts() {
        Map<String, String> parts = new TreeMap<>(Map.of(USER, user, CLIENT_ID, clientId, IP, ip));
        parts.values().removeIf(ABSENT::equals);
        return parts;
    }

    /** The form in which an address is stored and matched; null if the text is not an IP address. Never resolves a name. */
    public static @Nullable String canonicalIp(String text) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(text);
        return address == null ? null : canonicalIp(address);
    }

    static String canonicalIp(InetAddress address) {
        return NetUtil.bytesToIpAddress(address.getAddress());
    }
}
