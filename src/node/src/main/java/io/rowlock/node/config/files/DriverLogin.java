package io.rowlock.node.config.files;

import io.rowlock.node.config.NodeSettings;
import io.rowlock.sql.DatabaseTls;
import io.rowlock.store.database.PasswordFilePlugin;
import java.util.HashMap;
import java.util.Map;
import org.eclipse.microprofile.config.Config;

/** Reads a datasource's credentials and its other properties for PostgreSQL's driver. */
final class DriverLogin {

    private DriverLogin() {}

    /** The login to the cluster's database. */
    static Map<String, String> ofCluster(Config config, NodeSettings settings) {
        Map<String, String> login = read(config, "quarkus.datasource.");
        PasswordFilePlugin.driverProperties(config).forEach(login::putIfAbsent);
        String url = settings.databaseUrl();
        if (url != null && settings.encryptsClients() && DatabaseTls.isNeeded(url, login.keySet())) {
            login.put(DatabaseTls.MODE, DatabaseTls.REQUIRE);
        }
        return login;
    }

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
