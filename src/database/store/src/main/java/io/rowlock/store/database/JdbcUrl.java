package io.rowlock.store.database;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** A JDBC URL with editable parameters. The driver prefers a URL parameter to a property of the same name. */
final class JdbcUrl {

    private final String address;

    /** Values are URL-encoded. */
    private final Map<String, String> parameters = new LinkedHashMap<>();

    JdbcUrl(String url) {
        String[] parts = url.split("\\?", 2);
        address = parts[0];
        if (parts.length == 2) {
            for (String parameter : parts[1].split("&", -1)) {
                String[] pair = parameter.split("=", 2);
                if (!parameter.isEmpty()) {
                    parameters.put(pair[0], pair.length == 2 ? pair[1] : "");
                }
            }
        }
    }

    /** The decoded parameters. A malformed one is left out: it stays in the URL, and the driver rejects that. */
    Map<String, String> parameters() {
        Map<String, String> decoded = new LinkedHashMap<>();
        parameters.forEach((name, value) -> {
            if (!value.replaceAll("%\\p{XDigit}{2}", "").contains("%")) {
                decoded.put(name, URLDecoder.decode(value, StandardCharsets.UTF_8));
            }
        });
        return decoded;
    }

    void remove(String name) {
        parameters.remove(name);
    }

    /** The whole URL, with any password in it. */
    String text() {
        return parameters.isEmpty()
                ? address
                : parameters.entrySet().stream()
                        .map(parameter -> parameter.getKey() + "=" + parameter.getValue())
                        .collect(Collectors.joining("&", address + "?", ""));
    }
}
