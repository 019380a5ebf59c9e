package io.rowlock.cli.declaration;

import io.rowlock.admin.Units;
import io.rowlock.cli.declaration.Declarations.Setting;
import io.rowlock.cli.declaration.Declarations.Tombstone;
import io.rowlock.cli.declaration.Declarations.Topic;
import io.rowlock.cli.yaml.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the kinds KafkaTopic and TopicTombstone. */
final class TopicReader {

    static final int TOPICS_MAX = 50_000;
    private static final int SETTINGS_MAX = 100;
    private static final Pattern NAME = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9._-]{1,249}");

    final List<Topic> topics = new ArrayList<>();
    final List<Tombstone> tombstones = new ArrayList<>();

    private final UniqueNames<String> names = new UniqueNames<>("topic", TOPICS_MAX);
    private final Consumer<String> notes;

    TopicReader(Consumer<String> notes) {
        this.notes = notes;
    }

    void readTopic(Field resource) {
        Field spec = resource.get("spec").allowOnly("topicName", "partitions", "replicas", "config");
        Field name = name(resource);
        Topic topic = new Topic(
                name.location(),
                name.name(),
                count(spec.get("partitions"), Integer.MAX_VALUE),
                count(spec.get("replicas"), Short.MAX_VALUE),
                settings(spec.get("config")));
        Field managed = resource.get("metadata").get("annotations").get("strimzi.io/managed");
        if (Vocabulary.isInternalTopic(topic.name())) {
            notes.accept(topic.location() + ": Skipped " + topic.name() + ", which is an internal topic.");
        } else if (ResourceReader.pause(resource).isTrue() || (!managed.isAbsent() && !managed.isTrue())) {
            notes.accept(topic.location() + ": Skipped the topic " + topic.name()
                    + ", which an annotation marks as paused or not managed.");
        } else {
            names.add(topic.name(), name);
            topics.add(topic);
        }
    }

    void readTombstone(Field resource) {
        Field text = resource.get("spec").allowOnly("topicName", "topicId").get("topicId");
        UUID id = text.isAbsent() ? null : TopicIds.parse(text.name());
        if (id == null) {
            throw text.error("must be the id of the topic. rowlock export prints it as status.topicId.");
        }
        Field name = name(resource);
        names.add(name.name(), name);
        tombstones.add(new Tombstone(name.location(), name.name(), id));
    }

    private static Field name(Field resource) {
        return checkedName(ResourceReader.name(resource, "topicName"));
    }

    static Field checkedName(Field name) {
        if (!NAME.matcher(name.name()).matches()) {
            throw name.error("is not a topic name. Write up to 249 ASCII letters, digits, '.', '_' and '-'.");
        }
        return name;
    }

    private static int count(Field field, int max) {
        return field.isAbsent() ? Declarations.UNSPECIFIED : field.count(max);
    }

    static Map<String, Setting> settings(Field config) {
        if (config.names().size() > SETTINGS_MAX) {
            throw config.error("has more than " + SETTINGS_MAX + " settings.");
        }
        Map<String, Setting> settings = new TreeMap<>();
        for (String name : config.names()) {
            Field field = config.get(name);
            String value = field.isList()
                    ? field.items().stream().map(Field::setting).collect(Collectors.joining(","))
                    : Units.settingValue(name, field.setting());
            if (Math.max(name.length(), value.length()) > Field.TEXT_CHARS_MAX) {
                throw field.error("has more than " + Field.TEXT_CHARS_MAX + " characters.");
            }
            settings.put(name, new Setting(field.location(), value));
        }
        return settings;
    }
}
