package io.rowlock.cli.declaration;

import io.rowlock.cli.yaml.Field;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the fields that all resources share, and passes each resource to the reader of its kind. */
final class ResourceReader {

    private static final List<String> STRIMZI_APIS = List.of(
            Vocabulary.STRIMZI_API,
            "kafka.strimzi.io/v1beta2",
            "kafka.strimzi.io/v1beta1",
            "kafka.strimzi.io/v1alpha1");
    private static final List<String> LISTS = List.of("List", "KafkaTopicList", "KafkaUserList");

    /** Those of Kubernetes' ObjectMeta. Only the name, two annotations and the namespace of a service have an effect. */
    private static final List<String> METADATA = List.of(
            "name",
            "namespace",
            "labels",
            "annotations",
            "uid",
            "resourceVersion",
            "generation",
            "generateName",
            "creationTimestamp",
            "deletionTimestamp",
            "deletionGracePeriodSeconds",
            "finalizers",
            "ownerReferences",
            "managedFields",
            "selfLink",
            "clusterName");

    private final TopicReader topics;
    private final RightsReader rights;
    private final TeamReader teams = new TeamReader();
    private final NeedsReader needs;
    private final SchemaReader schemas = new SchemaReader();
    private final DatabaseReader databases = new DatabaseReader();
    private final Consumer<String> notes;
    private boolean hasDeclarations;

    ResourceReader(Consumer<String> notes, @Nullable String namespace) {
        this.notes = notes;
        topics = new TopicReader(notes);
        rights = new RightsReader(notes);
        needs = new NeedsReader(notes, namespace);
    }

    /** @param files returns the text of the file that a field names */
    void read(Field document, Function<Field, String> files) {
        if (!LISTS.contains(document.get("kind").nameOr(""))) {
            readResource(document, files);
            return;
        }
        document.allowOnly("apiVersion", "kind", "metadata", "items");
        if (!document.get("items").isList()) {
            throw document.get("items").error("must be a list. Write [] for no resources.");
        }
        hasDeclarations |= document.get("items").items().isEmpty();
        document.get("items").items().forEach(item -> readResource(item, files));
    }

    private void readResource(Field resource, Function<Field, String> files) {
        Map<String, Consumer<Field>> readers = Map.of(
                Vocabulary.TOPIC, topics::readTopic,
                Vocabulary.USER, rights::readUser,
                Vocabulary.TEAM, each -> teams.read(each, rights),
                Vocabulary.SERVICE_NEEDS, needs::read,
                Vocabulary.TOMBSTONE, topics::readTombstone,
                Vocabulary.ACCESS_RULES, rights::readAccessRules,
                Vocabulary.CLIENT_QUOTA, rights::readClientQuota,
                Vocabulary.DATABASE, databases::read,
                Vocabulary.SCHEMA, each -> schemas.read(each, files));
        Field kind = resource.get("kind");
        if (ForeignKinds.isForeign(resource, Stream.concat(readers.keySet().stream(), LISTS.stream()))) {
            notes.accept(kind.location() + ": Skipped the kind " + kind.name() + ", which belongs to another tool.");
            return;
        }
        hasDeclarations = true;
        // Without a kind, an unknown field is the more likely cause. With a wrong kind, it is only a symptom.
        if (!kind.isAbsent()) {
            kind.choice(readers);
        }
        resource.allowOnly("apiVersion", "kind", "metadata", "spec", "status");
        Consumer<Field> reader = kind.choice(readers);
        boolean isStrimzis = Stream.of(Vocabulary.TOPIC, Vocabulary.USER).anyMatch(kind.name()::equalsIgnoreCase);
        List<String> versions = isStrimzis ? STRIMZI_APIS : List.of(Vocabulary.ROWLOCK_API);
        resource.get("apiVersion").choice(versions.stream().collect(Collectors.toMap(each -> each, each -> each)));
        resource.get("metadata").allowOnly(METADATA).get("name").name();
        reader.accept(resource);
    }

    /** Returns the field of the spec that names the object, or else the resource's own name. */
    static Field name(Field resource, String specField) {
        Field own = resource.get("spec").get(specField);
        return own.isAbsent() ? resource.get("metadata").get("name") : own;
    }

    static Field pause(Field resource) {
        return resource.get("metadata").get("annotations").get("strimzi.io/pause-reconciliation");
    }

    /** Whether it has read one of Rowlock's resources, or an empty list. */
    boolean hasDeclarations() {
        return hasDeclarations;
    }

    Declarations declarations() {
        teams.checkOverlaps();
        return new Declarations(
                topics.topics.stream().map(needs::withNeededSettings).toList(),
                topics.tombstones,
                rights.users,
                rights.acls,
                rights.quotas,
                needs.beyond(topics, rights.acls),
                schemas.ordered(),
                databases.databases);
    }
}
