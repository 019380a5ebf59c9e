package io.rowlock.node.registry;

import io.rowlock.broker.gateway.Caller;
import io.rowlock.broker.gateway.RequestGateway;
import io.rowlock.protocol.acl.AclNames;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.registry.rules.RegistryAccess;
import io.rowlock.registry.rules.RegistryError;
import io.rowlock.registry.store.SettingsEntry;

/**
 * Maps the registry's rights to ACLs. The subjects {@code <topic>-key} and {@code <topic>-value} follow that topic, and any other
 * subject follows the topic of its own name.
 */
record AclAccess(RequestGateway gateway, Caller caller) implements RegistryAccess {

    @Override
    public boolean mayRead(String subject) {
        return gateway.isAllowed(caller, AclOperation.DESCRIBE, ResourceType.TOPIC, topic(subject));
    }

    @Override
    public void require(Right right, String subject) {
        boolean global = subject.equals(SettingsEntry.GLOBAL);
        AclOperation operation = switch (right) {
            case READ -> global ? AclOperation.DESCRIBE_CONFIGS : AclOperation.DESCRIBE;
            case REGISTER -> AclOperation.WRITE;
            case DELETE -> AclOperation.DELETE;
            case CONFIGURE -> AclOperation.ALTER_CONFIGS;
            case ADMINISTER -> AclOperation.ALTER;
        };
        boolean allowed = global
                ? gateway.authorize(caller, operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)
                : gateway.authorize(caller, operation, ResourceType.TOPIC, topic(subject));
        if (!allowed) {
            throw RegistryError.FORBIDDEN.exception(caller.principal() + " needs the ACL " + operation + " on "
                    + (global ? "the cluster." : "topic '" + topic(subject) + "'."));
        }
    }

    private static String topic(String subject) {
        return AclNames.topicOfSubject(subject);
    }
}
