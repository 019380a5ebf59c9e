package io.rowlock.node.config.files;

import java.util.HashMap;
import java.util.Map;
import org.eclipse.microprofile.config.Config;

/** Reads a datasource's credentials and its other properties for PostgreSQL's driver. */
final class DriverLogin {

    private DriverLogin() {}

    /** @param prefix such as {@code quarkus.datasource.} */
    static Map<String, String> read(Config config, String prefix) {
        Map<String, String> login = new HashMap<>();
        String additional = prefix + "jdbc.additional-jdbc-properties.";
        for (String key : config.getPropertyNames()) {
            if (key.startsWith(additional)) {
                login.put(
                        key.substring(additional.length()),
                        config.getOptionalValue(key, String.class).orElse(""));
            }
        }
        config.getOptionalValue(prefix + "username", String.class).ifPresent(user -> login.put("user", user));
        config.getOptionalValue(prefix + "password", String.class)
                .ifPresent(password -> login.put("password", password));
        return login;
    }
}
