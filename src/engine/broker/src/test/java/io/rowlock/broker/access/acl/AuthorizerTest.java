package io.rowlock.broker.access.acl;

import static io.rowlock.protocol.acl.AclOperation.READ;
import static io.rowlock.protocol.acl.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.NetUtil;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AuthorizerTest {

    private static final Principal ALICE = Principal.user("alice");

    private MetadataImage image = MetadataImage.EMPTY;
    private boolean superUsersOnly;
    private final Authorizer authorizer =
            TestAuthorizer.of(() -> image, new Authorizer.Settings(Set.of("User:root"), true), any -> superUsersOnly);
    private final ConnectionAuthorizer connection =
            authorizer.forConnection(new InetSocketAddress(NetUtil.LOCALHOST6, 1));

    @Test
    void rightsAreRetainedUntilTheAclsOrThePrincipalChange() {
        assertThat(connection.access(ALICE, ApiKey.FETCH)).isSameAs(Access.UNRESTRICTED);
        image = TestAuthorizer.enforcing(List.of(read("*", Permission.ALLOW)));
        assertThat(connection.access(ALICE, ApiKey.FETCH)).isSameAs(connection.access(ALICE, ApiKey.FETCH));
        assertThat(mayRead(connection, ALICE)).isTrue();
        assertThat(mayRead(connection, Principal.user("bob"))).isFalse();
        assertThat(mayRead(connection, ALICE)).isTrue();
        image = TestAuthorizer.enforcing(List.of(read("*", Permission.DENY)));
        assertThat(mayRead(connection, ALICE)).isFalse();
    }

    @Test
    void onlySuperUsersAreServedWhileTheAclsCannotBeTrusted() {
        superUsersOnly = true;
        assertThat(mayRead(connection, ALICE)).isFalse();
        assertThat(connection.access(ALICE, ApiKey.FETCH).permitsCluster(AclOperation.DESCRIBE))
                .isFalse();
        assertThat(mayRead(connection, Principal.user("root"))).isTrue();
        superUsersOnly = false;
        assertThat(mayRead(connection, ALICE)).isTrue();
    }

    @Test
    void aNodeThatAuthenticatesEnforcesAclsWithoutItsDeclaration() {
        Authorizer strict = TestAuthorizer.of(() -> image, new Authorizer.Settings(Set.of(), false), any -> false);
        strict.alwaysEnforce();
        assertThat(mayRead(strict.forConnection(null), ALICE)).isFalse();
    }

    @Test
    void hostsAreComparedAsAddressesAndAnUnknownAddressFailsClosed() {
        ConnectionAuthorizer unknown = authorizer.forConnection(null);
        image = TestAuthorizer.enforcing(List.of(read("::1", Permission.ALLOW)));
        assertThat(mayRead(connection, ALICE)).isTrue();
        assertThat(mayRead(unknown, ALICE)).isFalse();
        image = TestAuthorizer.enforcing(List.of(read("*", Permission.ALLOW), read("10.0.0.1", Permission.DENY)));
        assertThat(mayRead(connection, ALICE)).isTrue();
        assertThat(mayRead(unknown, ALICE)).isFalse();
    }

    @Test
    void onlyDenialsOfRequestedOperationsAreCounted() {
        image = TestAuthorizer.enforcing(List.of(read("*", Permission.DENY)));
        Access access = connection.access(ALICE, ApiKey.FETCH);
        assertThat(access.permits(READ, TOPIC, "orders")).isFalse();
        assertThat(access.authorize(READ, TOPIC, "orders")).isFalse();
        assertThat(access.authorize(READ, TOPIC, "unprotected")).isTrue();
        Map<ApiKey, Long> denials = new HashMap<>();
        authorizer.readDenials(denials::put);
        assertThat(denials).isEqualTo(Map.of(ApiKey.PRODUCE, 0L, ApiKey.FETCH, 1L));
    }

    private static boolean mayRead(ConnectionAuthorizer connection, Principal principal) {
        return connection.access(principal, ApiKey.FETCH).permits(READ, TOPIC, "orders");
    }

    private static Acl read(String host, Permission permission) {
        return new Acl(TOPIC, PatternType.LITERAL, "orders", "User:alice", host, READ, permission);
    }
}
