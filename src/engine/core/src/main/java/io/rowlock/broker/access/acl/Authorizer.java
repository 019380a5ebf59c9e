package io.rowlock.broker.access.acl;

import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.security.AuthorizationMode;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.acl.AclOperation;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Authorizes a node's clients from its metadata image, so it works while PostgreSQL is down. Thread-safe. */
public final class Authorizer {

    /**
     * @param superUsers principals in the form {@code type:name}, which no ACL restricts
     * @param allowIfNoAcl whether a resource that no ACL covers is open to all principals
     */
    public record Settings(Set<String> superUsers, boolean allowIfNoAcl) {}

    private final Supplier<MetadataImage> image;
    private final Settings settings;
    private final Predicate<MetadataImage> superUsersOnly;
    private final AuditLog audit;
    private final Map<ApiKey, LongAdder> denials = new ConcurrentHashMap<>();
    private volatile boolean alwaysEnforced;

    /** @param superUsersOnly true while the stored ACLs cannot be trusted; called for each request */
    public Authorizer(
            Supplier<MetadataImage> image, Settings settings, Predicate<MetadataImage> superUsersOnly, AuditLog audit) {
        this.image = image;
        this.settings = settings;
        this.superUsersOnly = superUsersOnly;
        this.audit = audit;
        // The series of the main APIs start at 0, so that the first denial shows as an increase.
        List.of(ApiKey.PRODUCE, ApiKey.FETCH).forEach(api -> denials.put(api, new LongAdder()));
    }

    /** For a node with a listener that authenticates. Its declaration leaves the image if it is unregistered while it still runs. */
    public void alwaysEnforce() {
        alwaysEnforced = true;
    }

    /** @param client null if the address is unknown */
    public ConnectionAuthorizer forConnection(@Nullable InetSocketAddress client) {
        return new ConnectionAuthorizer(this, client);
    }

    public boolean isEnforced() {
        return enforcedAcls() != null;
    }

    public boolean servesOnlySuperUsers() {
        return superUsersOnly.test(image.get());
    }

    public boolean isSuperUser(Principal principal) {
        return settings.superUsers().contains(principal.toString());
    }

    /** Returns the ACLs that apply now, or null if ACLs are not enforced. */
    @Nullable
    AclSet enforcedAcls() {
        MetadataImage now = image.get();
        if (superUsersOnly.test(now)) {
            return AclSet.DENY_ALL;
        }
        return alwaysEnforced || AuthorizationMode.isEnforced(now) ? AclSet.in(now) : null;
    }

    public Settings settings() {
        return settings;
    }

    void onDenied(
            Principal principal,
            @Nullable InetSocketAddress client,
            ApiKey api,
            AclOperation operation,
            String resource) {
        denials.computeIfAbsent(api, any -> new LongAdder()).increment();
        audit.denied(principal, client, api.apiName(), operation.name(), resource);
    }

    /** Reports the number of denials of Produce, Fetch and each other API that had one. */
    public void readDenials(BiConsumer<ApiKey, Long> sink) {
        denials.forEach((api, count) -> sink.accept(api, count.sum()));
    }
}
