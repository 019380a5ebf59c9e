package io.rowlock.broker.outbox.attach;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.CredentialCipher;
import io.rowlock.broker.cluster.database.DatabaseDefinition;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.outbox.OutboxRelay;
import io.rowlock.protocol.message.DescribeDatabasesResponse.DescribedDatabase;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The applications' databases as this node serves them: those of its settings, and those in the metadata. It keeps one relay for each.
 * The settings win if both have a name. Thread-safe and non-blocking.
 */
final class LocalDatabases {

    /**
     * One name.
     *
     * @param stored null for a database of the settings
     * @param login null for a database of the settings, and if this node cannot decrypt the passwords
     * @param database null if this node cannot log in, for the reason in {@code problem}
     */
    private record Local(
            @Nullable DatabaseDefinition stored,
            @Nullable DatabaseLogin login,
            @Nullable AttachedDatabase database,
            String problem) {

        boolean isPaused() {
            return stored != null && stored.paused();
        }

        @Nullable
        AttachedDatabase served() {
            return isPaused() ? null : database;
        }
    }

    private final BrokerContext node;
    private final DatabasePorts ports;
    private final CredentialCipher cipher;
    private final Map<String, AttachedDatabase> configured = new TreeMap<>();

    /** Only a holder of this object's lock changes it. */
    private final Map<String, Local> byName = new ConcurrentSkipListMap<>();

    LocalDatabases(BrokerContext node, DatabasePorts ports, CredentialCipher cipher) {
        this.node = node;
        this.ports = ports;
        this.cipher = cipher;
        ports.driver().configured().forEach(each -> configured.put(each.shown().name(), each));
        configured.forEach((name, database) -> put(name, new Local(null, null, database, "")));
    }

    /** Call it after each change of the stored databases or of the node's keys. */
    synchronized void update() {
        Map<String, DatabaseDefinition> stored = DatabaseDefinition.in(node.image());
        for (String name : List.copyOf(byName.keySet())) {
            if (!stored.containsKey(name) && !configured.containsKey(name)) {
                byName.remove(name);
                ports.relays().remove(name);
            }
        }
        stored.forEach((name, definition) -> {
            Local known = byName.get(name);
            boolean isCurrent = known != null && known.login() != null && definition.equals(known.stored());
            if (!isCurrent && !configured.containsKey(name)) {
                put(name, open(definition));
            }
        });
    }

    private Local open(DatabaseDefinition stored) {
        DatabaseLogin login = DatabaseLogin.decrypt(stored, cipher).orElse(null);
        if (login == null) {
            return new Local(stored, null, null, missingPassword(stored));
        }
        try {
            return new Local(stored, login, ports.driver().of(login), "");
        } catch (DatabaseException ofALaterRelease) {
            return new Local(stored, login, null, DatabaseException.reason(ofALaterRelease));
        }
    }

    static String missingPassword(DatabaseDefinition stored) {
        return (stored.credentials().isEmpty()
                        ? "the backup from which this cluster was restored has no password for the database"
                        : "the node cannot decrypt the password, because no running node has its key, or the stored URL was edited")
                + ". Give the password again with rowlock database attach";
    }

    private void put(String name, Local next) {
        Local before = byName.put(name, next);
        AttachedDatabase served = next.served();
        if (served == null) {
            ports.relays().suspend(name, next.isPaused() ? "it is paused" : next.problem());
        } else if (before == null || before.served() == null || !Objects.equals(before.login(), next.login())) {
            ports.relays().serve(name, served.openSource());
        }
    }

    /** Null unless this node serves the database now. */
    @Nullable
    AttachedDatabase served(String name) {
        Local local = byName.get(name);
        return local == null ? null : local.served();
    }

    /** Those to which this node can log in, also if they are paused. */
    Map<String, AttachedDatabase> withLogin() {
        Map<String, AttachedDatabase> found = new TreeMap<>();
        byName.forEach((name, local) -> {
            if (local.database() != null) {
                found.put(name, local.database());
            }
        });
        return found;
    }

    /** Describes the databases once this node has applied that metadata version. */
    CompletionStage<List<DescribedDatabase>> describe(long version) {
        return node.metadata()
                .awaitVersion(version)
                .thenCompose(applied -> ports.relays().settled())
                .thenApply(settled -> byName.entrySet().stream()
                        .map(each -> describe(each.getKey(), each.getValue()))
                        .toList());
    }

    private DescribedDatabase describe(String name, Local local) {
        DatabaseDefinition stored = local.stored();
        DatabaseLogin shown =
                stored == null ? Objects.requireNonNull(local.database()).shown() : DatabaseLogin.of(stored, "", "");
        OutboxRelay relay = ports.relays().relay(name);
        String problem = relay == null ? local.problem() : Objects.requireNonNullElse(relay.problem(), "");
        return new DescribedDatabase()
                .setName(name)
                .setUrl(shown.url())
                .setUsername(shown.username())
                .setPrincipal(shown.principal())
                .setTableOwner(shown.tableOwner())
                .setGrantedRoles(stored == null ? List.of() : stored.grantedRoles())
                .setOwner(stored == null ? "" : stored.owner())
                .setInSettings(stored == null)
                .setPaused(local.isPaused())
                .setLacksPassword(stored != null && local.login() == null)
                .setRelayNode(relay != null && relay.isRelaying() ? node.id() : -1)
                .setProblem(problem.isEmpty() ? "" : "node " + node.id() + ": " + AlertSink.firstLine(problem));
    }

    /** Writes the metrics of the databases that have no relay. */
    void read(MetricSink sink) {
        byName.forEach((name, local) -> {
            if (local.served() == null) {
                sink.value(BrokerMetrics.OUTBOX_ACTIVE, 0, name);
                sink.value(BrokerMetrics.OUTBOX_FAILING, local.isPaused() ? 0 : 1, name);
            }
        });
    }

    void report(AlertSink alerts) {
        Map<String, DatabaseDefinition> stored = DatabaseDefinition.in(node.image());
        byName.forEach((name, local) -> {
            if (local.isPaused()) {
                alerts.report(
                        AlertKind.DATABASE_PAUSED,
                        "",
                        "The database " + name + " is paused, so its rows wait, and no table or inbox is filled.");
            } else if (local.database() == null) {
                alerts.report(
                        AlertKind.OUTBOX_FAILING, "", "Outbox " + name + " has no relay: " + local.problem() + ".");
            } else if (local.stored() == null && stored.containsKey(name)) {
                alerts.report(
                        AlertKind.OUTBOX_FAILING,
                        "",
                        "The database " + name
                                + " was attached with a command, but the node uses rowlock.outbox.sources." + name
                                + " instead. Remove those settings, or run rowlock database detach.");
            }
        });
    }
}
