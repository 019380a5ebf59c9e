package io.rowlock.node.config;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks host names and addresses by their syntax. Never queries DNS, where a node's name may appear only after its start. */
final class Hosts {

    /** Allows underscores, as Docker's DNS does. */
    private static final Pattern NAME = Pattern.compile("(?=.{1,253}$)(\\w[\\w-]{0,62}\\.)*+(\\w[\\w-]{0,62})?");

    private static final Pattern DIGITS_AND_DOTS = Pattern.compile("[\\d.]+");

    private Hosts() {}

    /** Returns the host, an IPv6 address without its brackets. */
    static String checked(String key, String written) {
        String host = written.strip().replaceFirst("^\\[(.*:.*)]$", "$1");
        boolean isName =
                NAME.matcher(host).matches() && !DIGITS_AND_DOTS.matcher(host).matches();
        if (isName || address(host) != null) {
            return host;
        }
        String advice = "one host name or IP address";
        if (host.contains("://")) {
            advice += ", without a scheme or a port";
        } else if (host.matches(".*:\\d+")) {
            advice += ", and put the port into " + key.replaceFirst("host$", "port");
        }
        throw Texts.wrong(key, written, advice);
    }

    static boolean isWildcard(String host) {
        InetAddress address = address(host);
        return address != null && address.isAnyLocalAddress();
    }

    static boolean isLoopback(String host) {
        InetAddress address = address(host);
        return address == null ? host.equalsIgnoreCase("localhost") : address.isLoopbackAddress();
    }

    /** Whether a TCP client can connect to such a host at all. */
    static boolean isConnectable(String host) {
        InetAddress address = address(host);
        return address == null
                || !(address.isAnyLocalAddress() || address.isMulticastAddress() || host.equals("255.255.255.255"));
    }

    /** Whether two servers certainly cannot bind the same port on these hosts. */
    static boolean overlap(String one, String other) {
        return one.equalsIgnoreCase(other) || isWildcard(one) || isWildcard(other);
    }

    private static @Nullable InetAddress address(String host) {
        return NetUtil.createInetAddressFromIpAddressString(host);
    }
}
