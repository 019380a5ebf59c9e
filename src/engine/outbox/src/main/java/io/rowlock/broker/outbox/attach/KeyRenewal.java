package io.rowlock.broker.outbox.attach;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.CredentialCipher;
import io.rowlock.broker.cluster.database.DatabaseDefinition;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Encrypts the databases' passwords again once the nodes' settings have a new key. The first active node does it. Thread-safe. */
final class KeyRenewal {

    private static final System.Logger LOG = System.getLogger(KeyRenewal.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final BrokerContext node;
    private final CredentialCipher cipher;
    private final OutageLogger outage;
    private final PeriodicTask task;

    KeyRenewal(BrokerContext node, CredentialCipher cipher) {
        this.node = node;
        this.cipher = cipher;
        this.outage = new OutageLogger(node.clock(), LOG, "Encrypting the databases' passwords with the new key");
        this.task = new PeriodicTask(
                node.scheduler(), () -> outdated().isEmpty() ? null : INTERVAL, this::renew, outage::failed);
    }

    /** Call it after each change of the stored databases or of the node's keys. */
    void start() {
        task.start();
    }

    private Map<DatabaseDefinition, DatabaseLogin> outdated() {
        Map<DatabaseDefinition, DatabaseLogin> found = new LinkedHashMap<>();
        DatabaseDefinition.in(node.image()).values().stream()
                .filter(stored -> cipher.isOutdated(stored.credentials()))
                .forEach(stored -> DatabaseLogin.decrypt(stored, cipher).ifPresent(login -> found.put(stored, login)));
        return found;
    }

    private CompletionStage<?> renew() {
        Map<DatabaseDefinition, DatabaseLogin> due =
                node.image().firstActiveNode() == node.id() ? outdated() : Map.of();
        return Stages.forEach(due.entrySet(), each -> renew(each.getKey(), each.getValue()))
                .thenRun(outage::succeeded);
    }

    private CompletionStage<Void> renew(DatabaseDefinition stored, DatabaseLogin login) {
        return login.encryptInto(stored, cipher)
                .thenCompose(renewed -> node.access().updateEntries(entries -> {
                    if (stored.equals(entries.get(DatabaseDefinition.STORED).get(stored.name()))) {
                        renewed.storeIn(entries);
                    }
                }));
    }

    /** The operator keeps the previous key until this warning ends. */
    void report(AlertSink alerts) {
        if (!outdated().isEmpty()) {
            alerts.report(
                    AlertKind.OUTBOX_FAILING,
                    "",
                    "The passwords of attached databases still need the previous key, until all nodes have the same new one.");
        }
    }

    void stop() {
        task.stop();
    }
}
