package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclFilter;
import io.rowlock.broker.access.acl.AclRules;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.security.AuthorizationMode;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A broker whose ACLs a test sets through the store. All its clients are {@code User:ANONYMOUS}. */
final class SecuredBroker implements AutoCloseable {

    private static final int AUTHENTICATING_NODE = 99;
    private static final AclFilter ALL_ACLS = new AclFilter(null, null, false, null, null, null, null, null);

    final InMemoryMetadataStore store = new InMemoryMetadataStore(new SystemClock(), new SystemRandom());
    final BrokerInProcess broker;

    SecuredBroker(Path data) throws IOException {
        broker = new BrokerInProcess(
                data,
                store,
                Durability.FSYNC,
                Map.of(
                        "group.initial.rebalance.delay.ms",
                        "0",
                        "group.streams.initial.rebalance.delay.ms",
                        "0",
                        "group.streams.assignment.interval.ms",
                        "0"));
    }

    static Acl allow(AclOperation operation, ResourceType type, String name) {
        return new Acl(type, PatternType.LITERAL, name, "User:ANONYMOUS", "127.0.0.1", operation, Permission.ALLOW);
    }

    /** Enforces exactly these ACLs. */
    void enforce(Acl... acls) {
        set(true, List.of(acls));
    }

    /** Deletes all ACLs, and stops enforcing them. */
    void open() {
        set(false, List.of());
    }

    private void set(boolean enforced, List<Acl> acls) {
        var committed = Wait.result(store.updateEntries(entries -> {
            AuthorizationMode.declare(entries, AUTHENTICATING_NODE, enforced);
            AclRules.delete(entries, List.of(ALL_ACLS));
            return AclRules.create(entries, acls);
        }));
        assertThat(committed.result().message()).isNull();
        broker.awaitServed(committed.version());
    }

    long metadataVersion() {
        return Wait.result(store.updateEntries(entries -> true)).version();
    }

    @Override
    public void close() throws IOException {
        broker.close();
    }
}
