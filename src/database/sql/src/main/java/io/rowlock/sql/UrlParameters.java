package io.rowlock.sql;

import java.util.Map;
import java.util.TreeMap;

/**
 * The allow-list for the parameters of a JDBC URL that arrives in a request. Other parameters would make the driver load a class, read a
 * file on the node, log in as someone else, or wait for ever.
 */
final class UrlParameters {

    private static final String FLAG = "true|false";
    private static final String SECONDS = "[1-9]|1[0-5]";

    /** By name, the allowed values, as a regular expression in which a period stands for itself. */
    private static final Map<String, String> ALLOWED = new TreeMap<>(Map.of(
            "sslmode", "disable|allow|prefer|require|verify-ca|verify-full",
            "ssl", FLAG,
            "sslNegotiation", "postgres|direct",
            "sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory",
            "channelBinding", "disable|prefer|require",
            "connectTimeout", SECONDS,
            "loginTimeout", SECONDS,
            "tcpKeepAlive", FLAG,
            "loadBalanceHosts", FLAG));

    private UrlParameters() {}

    /** @throws IllegalArgumentException with a message that has no value of the URL */
    static void check(String url) {
        int start = url.indexOf('?');
        if (start < 0) {
            return;
        }
        for (String parameter : url.substring(start + 1).split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            String values = ALLOWED.get(parts[0]);
            if (parts[0].equals("user") || parts[0].equals("password")) {
                throw new IllegalArgumentException(
                        "the URL has credentials, which others could read. Give them separately");
            }
            if (values == null) {
                // Anything else may be a part of a password.
                boolean isName = parts.length == 2 && parts[0].matches("[a-zA-Z]{1,40}");
                throw new IllegalArgumentException(
                        "the URL has " + (isName ? "the parameter " + parts[0] : "a parameter")
                                + ", which is not allowed. Use only " + String.join(", ", ALLOWED.keySet()));
            }
            if (parts.length < 2 || !parts[1].matches(values.replace(".", "\\."))) {
                throw new IllegalArgumentException("the URL's parameter " + parts[0] + " must be "
                        + (values.equals(SECONDS) ? "from 1 to 15" : values.replace("|", " or ")));
            }
        }
    }
}
