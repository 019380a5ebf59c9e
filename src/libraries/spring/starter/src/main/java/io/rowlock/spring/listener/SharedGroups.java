package io.rowlock.spring.listener;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.MessageListenerContainer;

/** Rejects two listeners that would split a topic's records, because one of them has only the application's default group. Not thread-safe. */
final class SharedGroups {

    private record Member(
            String name,
            ListenerMethods methods,
            @Nullable String cluster,
            String group,
            boolean hasChosenGroup,
            List<String> topics,
            @Nullable Pattern pattern) {

        boolean reads(String topic) {
            return topics.contains(topic)
                    || (pattern != null && pattern.matcher(topic).matches());
        }

        Optional<String> sharedTopic(Member other) {
            Optional<String> samePattern = Optional.ofNullable(pattern)
                    .map(Pattern::pattern)
                    .filter(text -> other.pattern != null && text.equals(other.pattern.pattern()));
            return Stream.concat(topics.stream(), other.topics.stream())
                    .filter(topic -> reads(topic) && other.reads(topic))
                    .findFirst()
                    .or(() -> samePattern);
        }

        boolean runsTheCodeOf(Member other) {
            return !methods.methods().isEmpty() && methods.equals(other.methods);
        }
    }

    private final Map<String, Member> members = new HashMap<>();

    /**
     * @param settings those of the container's consumers, or none if they are unknown
     * @param registered the ids of the earlier listeners that still exist
     */
    void add(
            KafkaListenerEndpoint endpoint,
            ListenerMethods methods,
            MessageListenerContainer container,
            Map<String, Object> settings,
            Set<String> registered) {
        members.keySet().retainAll(registered);
        ContainerProperties properties = container.getContainerProperties();
        String own = endpoint.getConsumerProperties() == null
                ? null
                : endpoint.getConsumerProperties().getProperty(ConsumerConfig.GROUP_ID_CONFIG);
        String group = own != null ? own : container.getGroupId();
        if (group == null) {
            return;
        }
        String[] topics = properties.getTopics();
        Object servers = settings.get(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG);
        Member added = new Member(
                methods.methods().isEmpty() ? String.valueOf(endpoint.getId()) : methods.name(),
                methods,
                servers == null ? null : servers.toString().replaceAll("[\\[\\] ]", ""),
                group,
                own != null || endpoint.getGroupId() != null,
                topics == null ? List.of() : Arrays.asList(topics),
                properties.getTopicPattern());
        members.values().forEach(earlier -> check(earlier, added));
        members.put(Objects.requireNonNull(endpoint.getId()), added);
    }

    private static void check(Member first, Member second) {
        if (!first.group().equals(second.group())
                || (first.cluster() != null
                        && second.cluster() != null
                        && !first.cluster().equals(second.cluster()))
                || (first.hasChosenGroup() && second.hasChosenGroup())
                || first.runsTheCodeOf(second)) {
            return;
        }
        first.sharedTopic(second).ifPresent(topic -> {
            throw new IllegalStateException("Listeners " + first.name() + " and " + second.name() + " both read "
                    + topic + " in the default group " + first.group() + ", so each would receive only a part of"
                    + " the records. For all records, give the newer one its own group, with groupId = \"...\" in its"
                    + " @KafkaListener. That group reads the whole topic, unless you set its offsets first."
                    + " To share the records, write groupId = \"" + first.group() + "\" in both");
        });
    }
}
