package io.rowlock.cli.declaration;

import io.rowlock.admin.CommandException;
import io.rowlock.admin.Quotas;
import io.rowlock.cli.yaml.Field;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The words that both reading and writing use. Those that Strimzi has are spelled as Strimzi does. */
public final class Vocabulary {

    static final String STRIMZI_API = "kafka.strimzi.io/v1";
    static final String ROWLOCK_API = "rowlock.io/v1";

    static final String TOPIC = "KafkaTopic";
    static final String USER = "KafkaUser";
    static final String TOMBSTONE = "TopicTombstone";
    static final String SCHEMA = "Schema";
    static final String DATABASE = "Database";
    static final String ACCESS_RULES = "AccessRules";
    static final String CLIENT_QUOTA = "ClientQuota";

    static final String TEAM = "Team";
    static final String SERVICE_NEEDS = "ServiceNeeds";
    static final String SCRAM = "scram-sha-512";
    static final String USER_PREFIX = "User:";

    static final Map<String, PatternType> PATTERN_TYPES =
            Map.of("literal", PatternType.LITERAL, "prefix", PatternType.PREFIXED);
    static final Map<String, Permission> PERMISSIONS = byWord(Permission.values(), false);
    static final Map<String, ResourceType> RESOURCE_TYPES = byWord(ResourceType.values(), false);
    static final Map<String, AclOperation> OPERATIONS = byWord(AclOperation.values(), true);

    /** Kafka's quota keys, by their fields in a KafkaUser. */
    static final Map<String, String> USER_QUOTAS = Map.of(
            "producerByteRate", "producer_byte_rate",
            "consumerByteRate", "consumer_byte_rate",
            "requestPercentage", "request_percentage",
            "controllerMutationRate", "controller_mutation_rate");

    static final Map<String, String> IP_QUOTAS = Map.of("connectionCreationRate", "connection_creation_rate");

    /** The entity types of quotas, by their fields in a ClientQuota. */
    static final Map<String, String> ENTITY_TYPES =
            Map.of("user", Quotas.USER, "clientId", Quotas.CLIENT_ID, "ip", Quotas.IP);

    private Vocabulary() {}

    /** Whether the brokers manage this topic themselves. */
    public static boolean isInternalTopic(String name) {
        return Set.of("__consumer_offsets", "__transaction_state", "__share_group_state")
                .contains(name);
    }

    /** Whether reassignments set this setting for a while. It is not exported, and stays unless a file declares it. */
    public static boolean isThrottle(String setting) {
        return setting.endsWith(".replication.throttled.replicas");
    }

    /** Returns the principal of the user that a field names, with or without {@code User:}. */
    static String principal(Field user) {
        return user.name().startsWith(USER_PREFIX) ? user.name() : USER_PREFIX + user.name();
    }

    /** Returns the word for a value. */
    static <T> String word(Map<String, T> words, T value) {
        return words.entrySet().stream()
                .filter(word -> word.getValue().equals(value))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> CommandException.failed(
                        "No resource has a field for " + value + ". Leave it out with --only, or remove it."));
    }

    private static <T extends Enum<T>> Map<String, T> byWord(T[] constants, boolean capitalized) {
        Map<String, T> words = new HashMap<>();
        for (T constant : constants) {
            StringBuilder word = new StringBuilder();
            for (String part : constant.name().split("_", -1)) {
                int capitals = capitalized || !word.isEmpty() ? 1 : 0;
                word.append(part, 0, capitals).append(part.substring(capitals).toLowerCase(Locale.ROOT));
            }
            words.put(word.toString(), constant);
        }
        return Map.copyOf(words);
    }
}
