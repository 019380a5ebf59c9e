package io.rowlock.http;

import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides from which addresses, host names and web pages requests may come. Each check returns why it failed, or null. */
record SourcePolicy(HttpSettings settings) {

    private static final Pattern ORIGIN = Pattern.compile("https?://([^/]+)");
    private static final Pattern PORT = Pattern.compile(":\\d*$");

    /** Stops pages of other sites from using a browser's network position or its session. */
    @Nullable
    String checkOrigin(RequestSource source) {
        String origin = source.origin();
        if (origin == null) {
            return null;
        }
        Matcher parts = ORIGIN.matcher(origin);
        if (parts.matches() && (parts.group(1).equalsIgnoreCase(source.host()) || isListed(name(parts.group(1))))) {
            return null;
        }
        return "The request comes from a page of " + origin + ", but is for " + source.host()
                + ". If a proxy serves this node under that name, add the name to " + HttpSettings.ALLOWED_HOSTS + ".";
    }

    /** The conditions for a request without a login. */
    @Nullable
    String checkAnonymous(RequestSource source) {
        if (!settings.allowRemote() && !isLocal(source)) {
            return "Without a login, this node serves only clients on its own machine, and the request came "
                    + describe(source) + ". Secure the cluster, or set " + HttpSettings.ALLOW_REMOTE
                    + "=true to give full access to every client that can reach this port.";
        }
        String host = source.host();
        if (host != null && !isOwnName(name(host))) {
            return "Without a login, this node does not serve the host name " + name(host) + ". Add it to "
                    + HttpSettings.ALLOWED_HOSTS + ", or use localhost or an IP address.";
        }
        return null;
    }

    /** The condition for a login, a record or a name: others on the network must not be able to read it. */
    @Nullable
    String checkEncryption(RequestSource source) {
        if (!settings.transport().needsTls() || source.encrypted() || isLocal(source)) {
            return null;
        }
        return "This node's clients use TLS, so it accepts no login and serves no data over plain HTTP, and the request came "
                + describe(source) + ". Use " + Objects.requireNonNullElse(httpsUrl(source), "HTTPS")
                + ". If a proxy terminates TLS in front of this node, set " + HttpSettings.TLS_PROXY + "=true.";
    }

    /** The console's address over HTTPS, or null if it is unknown. */
    @Nullable
    String httpsUrl(RequestSource source) {
        String host = source.host();
        int port = settings.transport().httpsPort();
        return host == null || port == 0 || source.forwarded() ? null : "https://" + name(host) + ":" + port + "/";
    }

    /**
     * A proxy on this machine serves clients from elsewhere, so its requests are not local. A server that binds one address has no
     * loopback port, and the clients on its machine come from that address.
     */
    private boolean isLocal(RequestSource source) {
        InetSocketAddress client = source.client();
        return client != null
                && !source.forwarded()
                && (client.getAddress().isLoopbackAddress()
                        || (source.ownAddress() && settings.transport().bindsOneAddress()));
    }

    private static String describe(RequestSource source) {
        InetSocketAddress client = source.client();
        if (source.forwarded()) {
            return "through a proxy";
        }
        return "from " + (client == null ? "an unknown address" : client.getHostString());
    }

    /** DNS rebinding needs a name whose address the attacker controls, so IP addresses are safe. */
    private boolean isOwnName(String name) {
        return name.equals("localhost")
                || NetUtil.isValidIpV4Address(name)
                || NetUtil.isValidIpV6Address(name)
                || settings.advertisedHosts().contains(name)
                || settings.allowedHosts().contains(HttpSettings.ANY_HOST)
                || isListed(name);
    }

    private boolean isListed(String name) {
        return !name.equals(HttpSettings.ANY_HOST) && settings.allowedHosts().contains(name);
    }

    private static String name(String authority) {
        return PORT.matcher(authority).replaceFirst("").toLowerCase(Locale.ROOT);
    }
}
