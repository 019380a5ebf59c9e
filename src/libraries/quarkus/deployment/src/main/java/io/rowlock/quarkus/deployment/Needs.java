package io.rowlock.quarkus.deployment;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The topics and rights that a service needs. */
final class Needs {

    /** Stands for the part of a name that only the running service knows. It is valid in a topic's name, so derived names keep it. */
    static final String VARYING = "0VARYING0";

    enum Type {
        TOPIC("topic"),
        GROUP("group"),
        TRANSACTIONAL_ID("transactionalId");

        final String word;

        Type(String word) {
            this.word = word;
        }
    }

    enum Operation {
        READ("Read"),
        WRITE("Write"),
        DESCRIBE("Describe"),
        DESCRIBE_CONFIGS("DescribeConfigs"),
        ALTER_CONFIGS("AlterConfigs");

        final String word;

        Operation(String word) {
            this.word = word;
        }
    }

    record Resource(Type type, String name, boolean isPrefix) {}

    /** @param model the topic whose number of partitions it is to get */
    record Topic(@Nullable String model, Map<String, String> config) {}

    /** The rights of one user. */
    static final class Rights {

        final Map<Resource, Set<Operation>> byResource = new TreeMap<>(Comparator.comparing(Resource::type)
                .thenComparing(Resource::name)
                .thenComparing(Resource::isPrefix));

        /** @throws IllegalArgumentException if the name varies from its start, so that only a right on all names would cover it */
        void allow(Operation operation, Type type, String name) {
            int varying = name.indexOf(VARYING);
            if (varying == 0) {
                throw new IllegalArgumentException("the name of its " + type.word
                        + " has no fixed start. Begin it with a prefix, such as the application's name");
            }
            Resource resource = new Resource(type, varying < 0 ? name : name.substring(0, varying), varying > 0);
            Set<Operation> operations = byResource.computeIfAbsent(resource, any -> EnumSet.noneOf(Operation.class));
            operations.add(operation);
            if (operations.contains(Operation.READ) || operations.contains(Operation.WRITE)) {
                operations.remove(Operation.DESCRIBE);
            }
            if (operations.contains(Operation.ALTER_CONFIGS)) {
                operations.remove(Operation.DESCRIBE_CONFIGS);
            }
        }
    }

    final Rights service = new Rights();

    /** The rights with which the nodes act for the service's database. */
    final Rights database;

    final Map<String, Topic> topics = new TreeMap<>();

    /** Why the other parts are incomplete. Each entry is a whole sentence. */
    final Set<String> unresolved = new LinkedHashSet<>();

    Needs(boolean hasDatabaseUser) {
        database = hasDatabaseUser ? new Rights() : service;
    }

    /** A topic with settings replaces the same topic without any. A prefix creates nothing. */
    void create(String name, @Nullable String model, Map<String, String> config) {
        if (!name.contains(VARYING)) {
            Topic topic = new Topic(model == null || model.contains(VARYING) ? null : model, new TreeMap<>(config));
            topics.merge(name, topic, (first, second) -> first.config().size() < config.size() ? second : first);
        }
    }
}
