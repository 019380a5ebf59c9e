package io.rowlock.protocol.acl;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** One IP address, or a range in CIDR notation. Never resolves a name. */
public final class AddressRange {

    private static final byte[] IPV4_MAPPED = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};

    private final byte[] network;
    private final int prefixBits;

    private AddressRange(byte[] network, int prefixBits) {
        this.network = network;
        this.prefixBits = prefixBits;
    }

    /** Returns null if the text is neither an address nor a range. */
    public static @Nullable AddressRange parse(String text) {
        int slash = text.indexOf('/');
        byte[] network = NetUtil.createByteArrayFromIpAddressString(slash < 0 ? text : text.substring(0, slash));
        if (network == null) {
            return null;
        }
        int addressBits = network.length * Byte.SIZE;
        if (slash < 0) {
            return new AddressRange(network, addressBits);
        }
        String length = text.substring(slash + 1);
        return length.matches("[0-9]{1,3}") && Integer.parseInt(length) <= addressBits
                ? new AddressRange(network, Integer.parseInt(length))
                : null;
    }

    /** Whether no client has such an address: it is 0.0.0.0 or ::, or is an IPv4 address in the form of IPv6, which Java converts. */
    boolean isUnused() {
        boolean unspecified =
                prefixBits == network.length * Byte.SIZE && Arrays.equals(network, new byte[network.length]);
        int length = IPV4_MAPPED.length;
        return unspecified
                || (prefixBits >= length * Byte.SIZE && Arrays.equals(network, 0, length, IPV4_MAPPED, 0, length));
    }

    public boolean contains(InetAddress client) {
        byte[] address = client.getAddress();
        if (address.length != network.length) {
            return false;
        }
        int bytes = prefixBits / Byte.SIZE;
        int bits = prefixBits % Byte.SIZE;
        return Arrays.equals(address, 0, bytes, network, 0, bytes)
                && (bits == 0 || ((address[bytes] ^ network[bytes]) & 0xff) >> (Byte.SIZE - bits) == 0);
    }
}
