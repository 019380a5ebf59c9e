package io.rowlock.broker.config.topic;

/**
 * What a topic requires of the keys, or of the values, of produced records.
 *
 * @param strategy decides which subjects may have a record's schema
 */
public record SchemaRule(Level level, Strategy strategy) {

    /** Each level includes the one before it. */
    public enum Level {
        NONE,
        ID,
        PAYLOAD
    }

    /** Confluent's subject name strategies. */
    public enum Strategy {
        TOPIC_NAME("TopicNameStrategy"),
        TOPIC_RECORD_NAME("TopicRecordNameStrategy"),
        RECORD_NAME("RecordNameStrategy");

        private final String simpleName;

        Strategy(String simpleName) {
            this.simpleName = simpleName;
        }

        String className() {
            return "io.confluent.kafka.serializers.subject." + simpleName;
        }
    }
}
