package io.rowlock.node.rebuild;

import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.BrokerOverrides;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonGenerator;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The format of the file {@value #FILE}: topics, replica assignments, topic settings and dynamic broker settings, as JSON.
 *
 * <p>Leaders and ISRs are left out, because they change often and a rebuild elects all leaders again. Leader epochs are those of
 * the snapshot's version, and serve as a lower bound. A partition that is being reassigned is stored with its target replicas.
 */
public final class MetadataSnapshot {

    static final String FILE = "metadata-snapshot.json";
    static final JsonProvider JSON = JsonProvider.provider();

    private static final int FORMAT = 1;

    private static final Comparator<List<String>> KEY_ORDER =
            Comparator.comparing(key -> key.toArray(String[]::new), Arrays::compare);

    private MetadataSnapshot() {}

    /** Whether a change makes the snapshot of {@code previous} out of date. Takes time in proportion to the change. */
    static boolean isOutdatedBy(MetadataImage previous, MetadataDelta delta) {
        return delta.complete()
                || delta.brokerOverrides() != null
                || !delta.entries().isEmpty()
                || !delta.deletedTopics().isEmpty()
                || delta.topics().stream().anyMatch(topic -> differs(previous, topic))
                || delta.partitions().entrySet().stream()
                        .anyMatch(changed ->
                                anyMoved(Objects.requireNonNull(previous.topic(changed.getKey())), changed.getValue()));
    }

    private static boolean differs(MetadataImage previous, TopicInfo topic) {
        TopicInfo before = previous.topic(topic.id());
        return before == null
                || !before.configs().equals(topic.configs())
                || before.partitions().size() != topic.partitions().size()
                || anyMoved(before, topic.partitions());
    }

    private static boolean anyMoved(TopicInfo before, List<PartitionInfo> partitions) {
        return partitions.stream()
                .anyMatch(partition -> !partition
                        .targetReplicas()
                        .equals(before.partitions().get(partition.index()).targetReplicas()));
    }

    /** Equal images give equal bytes. */
    public static byte[] encode(MetadataImage image) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            json.writeStartObject()
                    .write("format", FORMAT)
                    .write("clusterId", image.clusterId())
                    .write("metadataVersion", image.version());
            writeSettings(json, "clusterSettings", image.brokerOverrides().allNodes());
            json.writeStartObject("nodeSettings");
            new TreeMap<>(image.brokerOverrides().byNode())
                    .forEach((node, values) -> writeSettings(json, node.toString(), values));
            json.writeEnd();
            writeEntries(json, image.entries());
            json.writeStartArray("topics");
            image.topics().stream()
                    .sorted(Comparator.comparing(TopicInfo::name))
                    .forEach(topic -> writeTopic(json, topic));
            json.writeEnd().writeEnd();
        }
        return bytes.toByteArray();
    }

    private static void writeEntries(JsonGenerator json, MetadataEntries entries) {
        json.writeStartObject("entries");
        for (String kind : entries.kinds()) {
            json.writeStartArray(kind);
            Map<List<String>, List<String>> sorted = new TreeMap<>(KEY_ORDER);
            sorted.putAll(entries.rows(kind));
            sorted.forEach((key, value) -> json.writeStartObject()
                    .write("key", JSON.createArrayBuilder(key).build())
                    .write("value", JSON.createArrayBuilder(value).build())
                    .writeEnd());
            json.writeEnd();
        }
        json.writeEnd();
    }

    private static void writeTopic(JsonGenerator json, TopicInfo topic) {
        json.writeStartObject()
                .write("id", topic.id().toString())
                .write("name", topic.name())
                .write("internal", topic.internal());
        writeSettings(json, "settings", topic.configs());
        json.writeStartArray("replicas");
        for (PartitionInfo partition : topic.partitions()) {
            json.writeStartArray();
            partition.targetReplicas().forEach(json::write);
            json.writeEnd();
        }
        json.writeEnd().writeStartArray("leaderEpochs");
        topic.partitions().forEach(partition -> json.write(partition.leaderEpoch()));
        json.writeEnd().writeEnd();
    }

    private static void writeSettings(JsonGenerator json, String name, Map<String, String> values) {
        json.writeStartObject(name);
        new TreeMap<>(values).forEach(json::write);
        json.writeEnd();
    }

    /** @throws IllegalArgumentException if the content is damaged, or has a later format */
    public static MetadataImage decode(byte[] content) {
        try (JsonReader reader = JSON.createReader(new ByteArrayInputStream(content))) {
            JsonObject json = reader.readObject();
            if (json.getInt("format") != FORMAT) {
                throw new IllegalArgumentException("unknown format " + json.getInt("format"));
            }
            Map<Integer, Map<String, String>> byNode = new HashMap<>();
            json.getJsonObject("nodeSettings")
                    .forEach((node, values) -> byNode.put(Integer.valueOf(node), settings(values.asJsonObject())));
            return image(
                    json.getString("clusterId"),
                    json.getJsonNumber("metadataVersion").longValueExact(),
                    json.getJsonArray("topics").getValuesAs(MetadataSnapshot::topic),
                    new BrokerOverrides(settings(json.getJsonObject("clusterSettings")), byNode),
                    entries(json.getOrDefault("entries", JsonValue.EMPTY_JSON_OBJECT)
                            .asJsonObject()));
        } catch (RuntimeException e) {
            // JSON-P reports a missing member as NullPointerException, and a wrong type as ClassCastException.
            throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
        }
    }

    private static MetadataEntries entries(JsonObject json) {
        Map<String, Map<List<String>, List<String>>> byKind = new HashMap<>();
        json.forEach((kind, rows) -> byKind.put(
                kind,
                rows.asJsonArray().getValuesAs(JsonObject.class).stream()
                        .collect(Collectors.toMap(row -> strings(row, "key"), row -> strings(row, "value")))));
        return MetadataEntries.of(byKind);
    }

    private static List<String> strings(JsonObject json, String name) {
        return List.copyOf(json.getJsonArray(name).getValuesAs(JsonString::getString));
    }

    private static TopicInfo topic(JsonObject json) {
        JsonArray replicas = json.getJsonArray("replicas");
        JsonArray epochs = json.getJsonArray("leaderEpochs");
        List<PartitionInfo> partitions = new ArrayList<>();
        for (int index = 0; index < replicas.size(); index++) {
            partitions.add(partition(
                    index, epochs.getInt(index), replicas.getJsonArray(index).getValuesAs(JsonNumber::intValue)));
        }
        return new TopicInfo(
                UUID.fromString(json.getString("id")),
                json.getString("name"),
                json.getBoolean("internal"),
                partitions,
                settings(json.getJsonObject("settings")));
    }

    private static Map<String, String> settings(JsonObject json) {
        Map<String, String> values = new HashMap<>();
        json.keySet().forEach(name -> values.put(name, json.getString(name)));
        return values;
    }

    /** A partition without a leader and without an ISR. */
    static PartitionInfo partition(int index, int leaderEpoch, List<Integer> replicas) {
        return new PartitionInfo(index, PartitionInfo.NO_LEADER, leaderEpoch, 0, replicas, List.of());
    }

    /** An image without nodes. */
    public static MetadataImage image(
            String clusterId,
            long version,
            List<TopicInfo> topics,
            BrokerOverrides overrides,
            MetadataEntries entries) {
        return MetadataImage.EMPTY.apply(
                new MetadataDelta(version, true, clusterId, List.of(), topics, Set.of(), Map.of(), overrides, entries));
    }
}
