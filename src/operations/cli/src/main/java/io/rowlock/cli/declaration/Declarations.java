package io.rowlock.cli.declaration;

import io.rowlock.admin.AclBinding;
import io.rowlock.admin.Quotas;
import io.rowlock.cli.registry.SchemaSource;
import io.rowlock.schema.SchemaType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The contents of all files. Each {@code location} is {@code FILE:LINE}.
 *
 * @param users only those that have a password
 * @param quotas the limits by Kafka's names, for each entity
 * @param schemas each after those that it refers to, and after the earlier versions of its subject
 */
public record Declarations(
        List<Topic> topics,
        List<Tombstone> tombstones,
        List<User> users,
        Set<AclBinding> acls,
        Map<List<Quotas.Part>, Map<String, Double>> quotas,
        Needs needs,
        List<Schema> schemas,
        List<Database> databases) {

    /** The count of partitions or replicas that a file leaves to the cluster. */
    public static final int UNSPECIFIED = -1;

    public record Topic(String location, String name, int partitions, int replicas, Map<String, Setting> config) {}

    /**
     * What services need, and no other resource declares. The run creates what is missing, and takes nothing from other owners.
     *
     * @param models by a topic's name, the topic whose number of partitions it is to get
     */
    public record Needs(List<Topic> topics, Map<String, String> models, Set<AclBinding> acls) {}

    public record Setting(String location, String value) {}

    public record Tombstone(String location, String name, UUID id) {}

    /**
     * @param secret the directory of the password's file, and {@code key} its name
     * @param isRequired whether the file must exist. Otherwise an existing user may keep its password
     */
    public record User(String location, String name, String secret, String key, boolean isRequired) {}

    /**
     * @param resource the name by which other schemas refer to this one
     * @param compatibility null leaves the subject's level as it is
     */
    public record Schema(
            String location,
            String resource,
            String subject,
            SchemaType type,
            String text,
            List<SchemaSource.Reference> registeredReferences,
            List<Import> declaredReferences,
            @Nullable String compatibility) {}

    /**
     * An application's database. A text that is not set is empty.
     *
     * @param login the nodes' role, and the file with its password
     */
    public record Database(
            String location,
            String name,
            String url,
            User login,
            String principal,
            @Nullable User tableOwner,
            List<String> grantedRoles) {}

    /** A reference to another declared schema. */
    public record Import(String location, String name, String resource) {}
}
