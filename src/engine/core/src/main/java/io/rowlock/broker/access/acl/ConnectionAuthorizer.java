package io.rowlock.broker.access.acl;

import io.rowlock.broker.access.Principal;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps one connection's rights until the ACLs or its principal change. Confined to the connection's event loop. */
public final class ConnectionAuthorizer {

    private final Authorizer authorizer;
    private final @Nullable InetSocketAddress client;
    private @Nullable Version current;

    ConnectionAuthorizer(Authorizer authorizer, @Nullable InetSocketAddress client) {
        this.authorizer = authorizer;
        this.client = client;
    }

    /** Returns the current rights. For one API it is the same instance until they may have changed. */
    @SuppressWarnings("ReferenceEquality") // Each version of the ACLs is one instance.
    public Access access(Principal principal, ApiKey api) {
        AclSet acls = authorizer.enforcedAcls();
        if (acls == null) {
            return Access.UNRESTRICTED;
        }
        Version version = current;
        if (version == null || version.acls != acls || !version.principal.equals(principal)) {
            version = new Version(acls, principal);
            current = version;
        }
        return version.access(api);
    }

    private final class Version {
        final AclSet acls;
        final Principal principal;
        private final boolean isSuperUser;
        private final ClientRights rights;
        private final Map<ApiKey, Access> byApi = new EnumMap<>(ApiKey.class);

        Version(AclSet acls, Principal principal) {
            Authorizer.Settings settings = authorizer.settings();
            this.acls = acls;
            this.principal = principal;
            this.isSuperUser = authorizer.isSuperUser(principal);
            this.rights = new ClientRights(
                    acls, settings.allowIfNoAcl(), principal, client == null ? null : client.getAddress());
        }

        Access access(ApiKey api) {
            Access access = isSuperUser ? Access.UNRESTRICTED : byApi.get(api);
            if (access == null) {
                access = new Restricted(rights, principal, api);
                byApi.put(api, access);
            }
            return access;
        }
    }

    private final class Restricted implements Access {
        private final ClientRights rights;
        private final Principal principal;
        private final ApiKey api;

        Restricted(ClientRights rights, Principal principal, ApiKey api) {
            this.rights = rights;
            this.principal = principal;
            this.api = api;
        }

        @Override
        public boolean authorize(AclOperation operation, ResourceType type, String name) {
            return audited(permits(operation, type, name), operation, type, name);
        }

        @Override
        public boolean authorizeAny(AclOperation operation, ResourceType type) {
            return audited(rights.permitsAny(operation, type), operation, type, Acl.WILDCARD);
        }

        private boolean audited(boolean permitted, AclOperation operation, ResourceType type, String name) {
            if (!permitted) {
                authorizer.onDenied(principal, client, api, operation, type.describe(name));
            }
            return permitted;
        }

        @Override
        public boolean permits(AclOperation operation, ResourceType type, String name) {
            return (rights.operations(type, name) & operation.bit()) != 0;
        }

        @Override
        public boolean isOpenByDefault(ResourceType type, String name) {
            return rights.isOpenByDefault(type, name);
        }

        @Override
        public int authorizedOperations(ResourceType type, String name) {
            return rights.operations(type, name) & type.operations();
        }
    }
}
