package io.rowlock.protocol.acl;

import static io.rowlock.protocol.acl.AclOperation.ALTER;
import static io.rowlock.protocol.acl.AclOperation.ALTER_CONFIGS;
import static io.rowlock.protocol.acl.AclOperation.CLUSTER_ACTION;
import static io.rowlock.protocol.acl.AclOperation.CREATE;
import static io.rowlock.protocol.acl.AclOperation.CREATE_TOKENS;
import static io.rowlock.protocol.acl.AclOperation.DELETE;
import static io.rowlock.protocol.acl.AclOperation.DESCRIBE;
import static io.rowlock.protocol.acl.AclOperation.DESCRIBE_CONFIGS;
import static io.rowlock.protocol.acl.AclOperation.DESCRIBE_TOKENS;
import static io.rowlock.protocol.acl.AclOperation.IDEMPOTENT_WRITE;
import static io.rowlock.protocol.acl.AclOperation.READ;
import static io.rowlock.protocol.acl.AclOperation.TWO_PHASE_COMMIT;
import static io.rowlock.protocol.acl.AclOperation.WRITE;

/** Kafka's ACL resource types. The names are stored. */
public enum ResourceType {
    TOPIC(2, "Topic", READ, WRITE, CREATE, DESCRIBE, DELETE, ALTER, DESCRIBE_CONFIGS, ALTER_CONFIGS),
    GROUP(3, "Group", READ, DESCRIBE, DELETE, DESCRIBE_CONFIGS, ALTER_CONFIGS),
    CLUSTER(4, "Cluster", CREATE, CLUSTER_ACTION, DESCRIBE_CONFIGS, ALTER_CONFIGS, IDEMPOTENT_WRITE, ALTER, DESCRIBE),
    TRANSACTIONAL_ID(5, "TransactionalId", DESCRIBE, WRITE, TWO_PHASE_COMMIT),
    DELEGATION_TOKEN(6, "DelegationToken", DESCRIBE),
    USER(7, "User", CREATE_TOKENS, DESCRIBE_TOKENS);

    /** The name of the only resource of type {@link #CLUSTER}. */
    public static final String CLUSTER_NAME = "kafka-cluster";

    private final byte code;
    private final String label;
    private final int operations;

    ResourceType(int code, String label, AclOperation... operations) {
        this.code = (byte) code;
        this.label = label;
        this.operations = AclOperation.bits(operations);
    }

    /** The code on the wire. */
    public byte code() {
        return code;
    }

    /** Names a resource in the audit log, such as {@code Topic:orders}. */
    public String describe(String name) {
        return label + ":" + name;
    }

    /** Whether a request on a resource of this type can need the operation, or one that its ALLOW implies. */
    public boolean has(AclOperation operation, Permission permission) {
        return (operations & (permission == Permission.ALLOW ? operation.allowed() : operation.denied())) != 0;
    }

    /** The operations that apply to this type, as a bit field. */
    public int operations() {
        return operations;
    }
}
