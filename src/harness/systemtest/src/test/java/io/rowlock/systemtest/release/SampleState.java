package io.rowlock.systemtest.release;

import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.port.FreePorts;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;

/** The sample of the state that later releases added to {@link SampleData}, and the settings of a node that holds it. */
final class SampleState {
    static final String ADMIN = "admin";
    static final String ADMIN_PASSWORD = "password-of-admin";
    private static final String SECURED_PORT = "rowlock.listeners.secured.port";

    private SampleState() {}

    /** The listener {@code secured} turns the ACLs on. Clients of the open listener are super users. */
    static Map<String, String> nodeSettings() {
        Map<String, String> settings = new HashMap<>(Map.of(
                SECURED_PORT,
                Integer.toString(FreePorts.take()),
                "rowlock.listeners.secured.protocol",
                "SASL_PLAINTEXT",
                "rowlock.security.admin.username",
                ADMIN,
                "rowlock.security.admin.password",
                ADMIN_PASSWORD,
                "rowlock.broker.super.users",
                "User:ANONYMOUS",
                "quarkus.http.host",
                "127.0.0.1"));
        SampleGroups.BROKER_SETTINGS.forEach((name, value) -> settings.put("rowlock.broker." + name, value));
        settings.putAll(SampleToken.NODE_SETTINGS);
        return settings;
    }

    static Map<String, String> outboxSettings(OutboxDatabase application) {
        return Map.of(
                "rowlock.outbox.sources.shop.url",
                application.owner().url(),
                "rowlock.outbox.sources.shop.username",
                application.owner().user(),
                "rowlock.outbox.sources.shop.password",
                application.owner().password());
    }

    static String securedAddress(RowlockProcess node) {
        return "127.0.0.1:" + node.setting(SECURED_PORT);
    }

    /** Writes the state that both a node and an embedded broker store, except for {@link SampleTransactions}. */
    static void write(String bootstrap, Path streamsDirectory) throws ExecutionException, InterruptedException {
        try (Admin admin = SampleData.admin(bootstrap)) {
            SampleRights.write(admin);
            ConfigResource subscription = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "reports");
            SampleData.set(admin, subscription, "match", "client_id=reports");
            SampleData.set(admin, subscription, "metrics", "org.apache.kafka.producer.");
            new SampleGroups(bootstrap, streamsDirectory).writeEmptyGroups(admin);
        }
    }
}
