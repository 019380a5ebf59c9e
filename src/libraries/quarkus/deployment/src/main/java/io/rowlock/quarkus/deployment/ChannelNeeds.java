package io.rowlock.quarkus.deployment;

import static io.rowlock.quarkus.deployment.Needs.Operation.ALTER_CONFIGS;
import static io.rowlock.quarkus.deployment.Needs.Operation.DESCRIBE;
import static io.rowlock.quarkus.deployment.Needs.Operation.DESCRIBE_CONFIGS;
import static io.rowlock.quarkus.deployment.Needs.Operation.READ;
import static io.rowlock.quarkus.deployment.Needs.Operation.WRITE;
import static io.rowlock.quarkus.deployment.Needs.Type.GROUP;
import static io.rowlock.quarkus.deployment.Needs.Type.TOPIC;
import static io.rowlock.quarkus.deployment.Needs.Type.TRANSACTIONAL_ID;

import io.rowlock.client.Subscription;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.attribute.ConnectorAttributesOutgoingConfiguration;
import io.rowlock.connector.config.ChannelGroup;
import io.rowlock.connector.config.GroupAttributes;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.connector.fault.DelayedRetryStrategy;
import io.rowlock.connector.fault.FailureStrategy;
import io.rowlock.connector.fault.RetryGroups;
import io.rowlock.connector.redrive.RedriveSettings;
import io.rowlock.connector.support.AuxiliaryTopics;
import io.rowlock.positions.RedriveTopics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Derives what channels need. Each name comes from the method with which the connector finds it at run time. The methods throw an {@link
 * IllegalArgumentException} if the build cannot know a name.
 *
 * @param listsReads whether the application lists further topics that it reads
 */
record ChannelNeeds(Needs needs, boolean listsReads) {

    private static final String RETRIES = "delayed-retry-topic";

    /** Literal characters, none of which a quantifier makes optional. */
    private static final Pattern LITERAL_START = Pattern.compile("\\^?((?:(?:[\\w-]|\\\\[._-])(?![?*{]))*)");

    private static final Pattern INNERMOST_GROUP = Pattern.compile("\\([^()]*\\)");

    /** @param defaultTransactionalId null unless the channel is injected for transactions */
    void addOutgoing(ChannelAtBuildTime channel, boolean hasReplies, @Nullable String defaultTransactionalId) {
        var config = new ConnectorAttributesOutgoingConfiguration(channel.config());
        String topic = TopicSelection.target(config);
        needs.create(topic, null, Map.of());
        (config.getOutbox() ? needs.database : needs.service).allow(WRITE, TOPIC, topic);
        config.getTransactionalId()
                .or(() -> Optional.ofNullable(defaultTransactionalId))
                .ifPresent(id -> needs.service.allow(WRITE, TRANSACTIONAL_ID, id));
        if (hasReplies) {
            String replies = TopicSelection.replyTopic(config);
            needs.create(replies, topic, AuxiliaryTopics.CONFIGS);
            needs.service.allow(READ, TOPIC, replies);
            needs.service.allow(DESCRIBE, TOPIC, topic);
        }
    }

    void addIncoming(ChannelAtBuildTime channel) {
        var config = new ConnectorAttributesIncomingConfiguration(channel.config());
        GroupAttributes kind = new GroupAttributes(channel.attributes());
        String group = ChannelGroup.of(config, channel.attributes())
                .orElseThrow(() -> new IllegalArgumentException("it has no group. Set group.id"));
        boolean usesDatabase = config.getExactlyOnce() || kind.isInbox();
        Reader reader = new Reader(needs, kind.isInbox(), usesDatabase);
        reader.joins(group);
        List<String> topics = topics(config);
        for (String topic : topics) {
            if (!(listsReads && topic.equals(Needs.VARYING))) {
                reader.reads(topic);
            }
            if (RedriveSettings.applyTo(config, channel.attributes())) {
                reader.reads(RedriveTopics.name(group, topic));
            }
        }
        if (kind.isQueue()) {
            // The consumer compares the group's settings with its own, and stores those that are not the defaults.
            boolean storesSettings = group.contains(Needs.VARYING)
                    || kind.get("auto.offset.reset")
                            .filter("latest"::equalsIgnoreCase)
                            .isPresent()
                    || !config.getIsolationLevel().equalsIgnoreCase("read_committed");
            needs.service.allow(storesSettings ? ALTER_CONFIGS : DESCRIBE_CONFIGS, GROUP, group);
        }
        String strategy = config.getFailureStrategy();
        if (strategy.equals("dead-letter-queue") || strategy.equals(RETRIES)) {
            String deadLetters = FailureStrategy.deadLetterTopic(config);
            needs.create(deadLetters, topics.get(0), AuxiliaryTopics.DEAD_LETTER_CONFIGS);
            reader.setsAside(deadLetters);
        }
        if (strategy.equals(RETRIES)) {
            RetryGroups retries = new RetryGroups(group, DelayedRetryStrategy.topics(config));
            // Without this right, a service that comes from SmallRye's connector would run its retained retries again.
            reader.joins(retries.ofSmallRye());
            for (String topic : retries.topics()) {
                needs.create(topic, topics.get(0), AuxiliaryTopics.CONFIGS);
                reader.setsAside(topic);
                reader.reads(topic);
                reader.joins(retries.own(topic));
            }
        }
    }

    /** Divides the rights of an incoming channel between the service and its database. The cluster's database checks the offsets that it stores. */
    private record Reader(Needs needs, boolean isInbox, boolean usesDatabase) {

        void joins(String group) {
            read(GROUP, group);
        }

        void reads(String topic) {
            read(TOPIC, topic);
        }

        private void read(Needs.Type type, String name) {
            needs.service.allow(isInbox ? DESCRIBE : READ, type, name);
            if (usesDatabase) {
                needs.database.allow(READ, type, name);
            }
        }

        void setsAside(String topic) {
            needs.service.allow(DESCRIBE, TOPIC, topic);
            (usesDatabase ? needs.database : needs.service).allow(WRITE, TOPIC, topic);
        }
    }

    private List<String> topics(ConnectorAttributesIncomingConfiguration config) {
        Subscription subscription = TopicSelection.of(config, Set.of());
        if (subscription instanceof Subscription.Partitions partitions) {
            return partitions.starts().keySet().stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .sorted()
                    .toList();
        }
        if (!(subscription instanceof Subscription.Matching matching)) {
            return TopicSelection.names(config);
        }
        String name = nameOf(matching.pattern().pattern());
        if (name.equals(Needs.VARYING) && !listsReads) {
            throw new IllegalArgumentException("its pattern has no fixed start. List its topics or their prefixes in "
                    + NeedsConfig.PREFIX + ".reads");
        }
        return List.of(name);
    }

    /** Returns the literal start of a regular expression, followed by {@link Needs#VARYING} unless that is all of it. */
    static String nameOf(String regex) {
        String outsideGroups = regex.replaceAll("\\\\.", "x");
        for (Matcher group = INNERMOST_GROUP.matcher(outsideGroups); group.find(); group.reset(outsideGroups)) {
            outsideGroups = group.replaceAll("x");
        }
        Matcher start = LITERAL_START.matcher(regex);
        if (outsideGroups.contains("|") || !start.lookingAt()) {
            return Needs.VARYING;
        }
        return start.group(1).replace("\\", "") + (start.end() == regex.length() ? "" : Needs.VARYING);
    }
}
