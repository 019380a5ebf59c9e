package io.rowlock.cli.declaration;

import io.rowlock.admin.AclBinding;
import io.rowlock.admin.CommandException;
import io.rowlock.cli.declaration.Declarations.Setting;
import io.rowlock.cli.declaration.Declarations.Topic;
import io.rowlock.cli.yaml.Field;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the kind ServiceNeeds, which the build of a service writes. Several services may need the same topic or ACL. */
final class NeedsReader {

    private static final String KUBERNETES_NAME = "[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?";

    private final Map<String, Topic> topics = new LinkedHashMap<>();
    private final Map<String, String> models = new HashMap<>();
    private final RightsReader rights;
    private final @Nullable String namespace;

    NeedsReader(Consumer<String> notes, @Nullable String namespace) {
        if (namespace != null && !namespace.matches(KUBERNETES_NAME)) {
            throw CommandException.usage(
                    "--namespace is '" + namespace + "': write lower-case letters, digits and '-', as in Kubernetes.");
        }
        this.rights = new RightsReader(notes);
        this.namespace = namespace;
    }

    void read(Field resource) {
        Field spec = resource.get("spec")
                .allowOnly("serviceAccount", "user", "databaseUser", "topics", "acls", "databaseAcls", "unresolved");
        List<Field> unresolved = spec.get("unresolved").items();
        if (!unresolved.isEmpty()) {
            throw unresolved
                    .get(0)
                    .error("says that the file is incomplete: "
                            + unresolved.get(0).name() + " Then build the service again.");
        }
        rights.readRules(principal(resource), spec.get("acls"));
        if (!spec.get("databaseAcls").isAbsent()) {
            rights.readRules(Vocabulary.principal(spec.get("databaseUser")), spec.get("databaseAcls"));
        }
        spec.get("topics").items().forEach(this::readTopic);
    }

    private String principal(Field resource) {
        Field user = resource.get("spec").get("user");
        Field account = resource.get("spec").get("serviceAccount");
        if (!user.isAbsent()) {
            if (!account.isAbsent()) {
                throw account.error("cannot be combined with user. Remove one of them.");
            }
            return Vocabulary.principal(user);
        }
        String name = kubernetesName(account);
        Field own = resource.get("metadata").get("namespace");
        if (namespace == null && own.isAbsent()) {
            throw account.error("needs a namespace. Pass --namespace. For a service that logs in as another user,"
                    + " build it with quarkus.rowlock.needs.user.");
        }
        return Vocabulary.USER_PREFIX + "system:serviceaccount:" + (namespace == null ? kubernetesName(own) : namespace)
                + ":" + name;
    }

    private static String kubernetesName(Field field) {
        if (!field.name().matches(KUBERNETES_NAME)) {
            throw field.error("is not a name in Kubernetes. Build the service with quarkus.rowlock.needs.user.");
        }
        return field.name();
    }

    private void readTopic(Field item) {
        Field name = TopicReader.checkedName(
                item.allowOnly("name", "partitionsOf", "config").get("name"));
        Topic topic = new Topic(
                name.location(),
                name.name(),
                Declarations.UNSPECIFIED,
                Declarations.UNSPECIFIED,
                TopicReader.settings(item.get("config")));
        topics.merge(topic.name(), topic, NeedsReader::withDefaults);
        if (!item.get("partitionsOf").isAbsent()) {
            models.putIfAbsent(
                    topic.name(),
                    TopicReader.checkedName(item.get("partitionsOf")).name());
        }
        if (topics.size() > TopicReader.TOPICS_MAX) {
            throw item.error("exceeds the limit of " + TopicReader.TOPICS_MAX + " needed topics. Use several owners.");
        }
    }

    /** A KafkaTopic that only sets the partitions must not cost a published table its compaction, or dead letters their retention. */
    Topic withNeededSettings(Topic declared) {
        Topic needed = topics.get(declared.name());
        return needed == null ? declared : withDefaults(declared, needed);
    }

    private static Topic withDefaults(Topic topic, Topic defaults) {
        Map<String, Setting> config = new TreeMap<>(defaults.config());
        config.putAll(topic.config());
        return new Topic(topic.location(), topic.name(), topic.partitions(), topic.replicas(), config);
    }

    /** Returns the needs that the other resources do not declare. */
    Declarations.Needs beyond(TopicReader declared, Set<AclBinding> declaredAcls) {
        for (Declarations.Tombstone tombstone : declared.tombstones) {
            Topic needed = topics.get(tombstone.name());
            if (needed != null) {
                throw CommandException.usage(tombstone.location() + ": The topic " + tombstone.name()
                        + " cannot be deleted, because the service of " + needed.location() + " needs it.");
            }
        }
        Map<String, Topic> others = new LinkedHashMap<>(topics);
        declared.topics.forEach(topic -> others.remove(topic.name()));
        Set<AclBinding> acls = new LinkedHashSet<>(rights.acls);
        acls.removeAll(declaredAcls);
        return new Declarations.Needs(List.copyOf(others.values()), models, acls);
    }
}
