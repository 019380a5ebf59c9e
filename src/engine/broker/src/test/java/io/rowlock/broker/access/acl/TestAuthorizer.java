package io.rowlock.broker.access.acl;

import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.security.AuthorizationMode;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Authorizers and images without a broker. */
public final class TestAuthorizer {

    public static final Authorizer NOT_ENFORCED =
            of(() -> MetadataImage.EMPTY, new Authorizer.Settings(Set.of(), false), image -> false);

    private TestAuthorizer() {}

    static Authorizer of(
            Supplier<MetadataImage> image, Authorizer.Settings settings, Predicate<MetadataImage> superUsersOnly) {
        return new Authorizer(image, settings, superUsersOnly, new AuditLog(new SystemClock()));
    }

    /** An image in which exactly these ACLs are enforced. */
    static MetadataImage enforcing(List<Acl> acls) {
        InMemoryMetadataStore store = new InMemoryMetadataStore(new SystemClock(), new SystemRandom());
        Wait.result(store.updateEntries(entries -> {
            AuthorizationMode.declare(entries, 1, true);
            entries.update(
                    AclSet.STORED, acls.stream().collect(Collectors.toMap(Acl::key, acl -> List.of())), Set.of());
            return true;
        }));
        return MetadataImage.EMPTY.apply(Wait.result(store.changesSince(0)));
    }
}
