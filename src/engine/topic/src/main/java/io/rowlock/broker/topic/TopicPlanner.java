package io.rowlock.broker.topic;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.cluster.placement.Redundancy;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.config.topic.DeletionProtection;
import io.rowlock.broker.config.topic.InactiveTopicConfigs;
import io.rowlock.broker.config.topic.TieringRules;
import io.rowlock.broker.config.topic.TopicConfigs;
import io.rowlock.broker.topic.TopicDecision.Create;
import io.rowlock.broker.topic.TopicDecision.Reject;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Validates and plans new topics against one metadata image, without I/O. Uses Kafka's errors and messages. One
 * instance per request; not thread-safe.
 */
final class TopicPlanner {

    static final int USE_DEFAULT = -1;

    private final MetadataImage image;
    private final BrokerSettings settings;
    private final RandomSource random;
    private final BiPredicate<String, UUID> isRepeat;
    private final Placement placement;
    private @Nullable Map<String, String> namesByCollisionKey;

    /** Existing and planned topics by their lower-case name; null unless the file system ignores case. */
    private final @Nullable Map<String, String> namesByLowerCase;

    /**
     * @param isRepeat whether an earlier attempt with an unknown outcome created that topic
     * @param ignoresCase whether this node's file system ignores the case of names
     */
    TopicPlanner(
            MetadataImage image,
            BrokerSettings settings,
            RandomSource random,
            BiPredicate<String, UUID> isRepeat,
            boolean ignoresCase) {
        this.namesByLowerCase = ignoresCase ? new HashMap<>() : null;
        this.image = image;
        this.settings = settings;
        this.random = random;
        this.isRepeat = isRepeat;
        this.placement = new Placement(image);
    }

    /** Plans a topic with the default numbers of partitions and replicas. */
    TopicDecision plan(String name, Map<String, String> configs) {
        return plan(name, USE_DEFAULT, USE_DEFAULT, configs);
    }

    /** Plans one partition with 3 replicas, or fewer in a smaller cluster. It never has fewer than the default. */
    TopicDecision planInternal(String name, Map<String, String> configs) {
        int replicas = Math.max(settings.explicitReplicationFactor(), Redundancy.automaticFactor(image));
        return automatic(plan(name, 1, replicas, configs));
    }

    private TopicDecision automatic(TopicDecision decision) {
        if (!(decision instanceof Create create)) {
            return decision;
        }
        NewTopic topic = create.topic();
        return new Create(new NewTopic(
                topic.id(),
                topic.name(),
                topic.internal(),
                topic.replicas(),
                Redundancy.markAutomatic(topic.configs(), image)));
    }

    private TopicDecision plan(String name, int partitions, int replicationFactor, Map<String, String> configs) {
        return plan(new CreatableTopic()
                .setName(name)
                .setNumPartitions(partitions)
                .setReplicationFactor((short) replicationFactor)
                .setConfigs(configs.entrySet().stream()
                        .map(each -> new CreatableTopicConfig()
                                .setName(each.getKey())
                                .setValue(each.getValue()))
                        .toList()));
    }

    TopicDecision plan(CreatableTopic requested) {
        Reject rejection = checkName(requested.name());
        if (rejection != null) {
            return rejection;
        }
        Map<String, String> configs = new HashMap<>();
        try {
            for (CreatableTopicConfig config : requested.configs()) {
                configs.put(config.name(), TopicConfigs.accept(config.name(), config.value()));
            }
            DeletionProtection.pinRetention(configs, List.of(settings));
            TopicSettings.checkConsistency(configs, settings);
            TieringRules.check(Map.of(), configs, settings);
        } catch (InvalidSettingException e) {
            return new Reject(ErrorCode.INVALID_CONFIG, String.valueOf(e.getMessage()));
        }
        return requested.assignments().isEmpty() ? placed(requested, configs) : assigned(requested, configs);
    }

    /** Checks only the name. */
    TopicDecision plan(NewTopic topic) {
        Reject rejection = checkName(topic.name());
        return rejection == null ? new Create(topic) : rejection;
    }

    private @Nullable Reject checkName(String name) {
        String problem = TopicNames.problem(name);
        if (problem != null) {
            return new Reject(ErrorCode.INVALID_TOPIC_EXCEPTION, problem);
        }
        TopicInfo existing = image.topic(name);
        if (existing != null) {
            return isRepeat.test(name, existing.id()) ? null : nameTaken(name, name);
        }
        if (TopicNames.mayCollide(name)) {
            String colliding = namesByCollisionKey().get(TopicInfo.collisionKey(name));
            if (colliding != null) {
                return nameTaken(name, colliding);
            }
        }
        return checkCase(name);
    }

    private @Nullable Reject checkCase(String name) {
        Map<String, String> names = namesByLowerCase;
        if (names == null) {
            return null;
        }
        if (names.isEmpty()) {
            image.topics().forEach(topic -> names.put(topic.name().toLowerCase(Locale.ROOT), topic.name()));
        }
        String other = names.putIfAbsent(name.toLowerCase(Locale.ROOT), name);
        return other == null || other.equals(name)
                ? null
                : new Reject(
                        ErrorCode.INVALID_TOPIC_EXCEPTION,
                        "Topic '" + name + "' collides with topic '" + other
                                + "', because the broker's file system ignores"
                                + " case. Use another name, or a case-sensitive file system.");
    }

    /** The error for a name that equals, or collides with, that of an existing topic. */
    static Reject nameTaken(String name, String existing) {
        return existing.equals(name)
                ? new Reject(ErrorCode.TOPIC_ALREADY_EXISTS, "Topic '" + name + "' already exists.")
                : new Reject(
                        ErrorCode.INVALID_TOPIC_EXCEPTION,
                        "Topic '" + name + "' collides with existing topic: " + existing);
    }

    private Map<String, String> namesByCollisionKey() {
        if (namesByCollisionKey == null) {
            Map<String, String> names = new HashMap<>();
            for (TopicInfo topic : image.topics()) {
                if (TopicNames.mayCollide(topic.name())) {
                    names.put(TopicInfo.collisionKey(topic.name()), topic.name());
                }
            }
            namesByCollisionKey = names;
        }
        return namesByCollisionKey;
    }

    private TopicDecision placed(CreatableTopic requested, Map<String, String> configs) {
        int replicationFactor = requested.replicationFactor();
        if (replicationFactor < USE_DEFAULT || replicationFactor == 0) {
            return new Reject(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "Replication factor must be larger than 0, or -1 to use the default value.");
        }
        int partitions = requested.numPartitions();
        if (partitions < USE_DEFAULT || partitions == 0) {
            return new Reject(
                    ErrorCode.INVALID_PARTITIONS, "Number of partitions was set to an invalid non-positive value.");
        }
        int replicas = replicationFactor == USE_DEFAULT ? Redundancy.defaultFactor(image, settings) : replicationFactor;
        Reject rejection = placement.checkReplicationFactor(replicas);
        if (rejection != null) {
            return rejection;
        }
        int count = partitions == USE_DEFAULT ? settings.numPartitions() : partitions;
        TopicDecision decision = create(requested.name(), placement.spread(count, replicas, random), configs);
        boolean chosen = replicationFactor != USE_DEFAULT || settings.explicitReplicationFactor() != Redundancy.UNSET;
        return chosen ? decision : automatic(decision);
    }

    private TopicDecision assigned(CreatableTopic requested, Map<String, String> configs) {
        if (requested.replicationFactor() != USE_DEFAULT) {
            return new Reject(
                    ErrorCode.INVALID_REQUEST,
                    "A manual partition assignment was specified, but replication factor was not set to -1.");
        }
        if (requested.numPartitions() != USE_DEFAULT) {
            return new Reject(
                    ErrorCode.INVALID_REQUEST,
                    "A manual partition assignment was specified, but numPartitions was not set to -1.");
        }
        Reject rejection = placement.checkManual(requested.assignments());
        return rejection != null
                ? rejection
                : create(requested.name(), Placement.manual(requested.assignments()), configs);
    }

    private TopicDecision create(String name, List<List<Integer>> replicas, Map<String, String> configs) {
        InactiveTopicConfigs.warnOfIgnored(configs);
        return new Create(
                new NewTopic(random.uuid(), name, TopicNames.isInternal(name), replicas, new TreeMap<>(configs)));
    }
}
