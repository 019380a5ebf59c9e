package io.rowlock.admin.redrive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a record, according to the headers that a dead-letter mechanism has added.
 *
 * @param group the group that has failed, if the letter names it
 * @param otherHeaders the headers without those of that mechanism
 */
public record DeadLetter(
        String format,
        String topic,
        @Nullable Integer partition,
        @Nullable Long offset,
        @Nullable Long timestamp,
        @Nullable String reason,
        @Nullable String group,
        List<RecordHeader> otherHeaders) {

    static final String SHARE_GROUP = "share-group";

    private static final String MESSAGING = "reactive-messaging";
    private static final Set<String> REDRIVE_HEADERS = Set.of(
            RedriveTopic.HEADER_PREFIX + "topic",
            RedriveTopic.HEADER_PREFIX + "partition",
            RedriveTopic.HEADER_PREFIX + "offset");
    private static final String RETRY = "delayed-retry-";

    /**
     * A mechanism's headers.
     *
     * @param origin the prefix of the headers {@code topic}, {@code partition} and {@code offset}
     * @param binary whether the numbers are big-endian instead of decimal
     * @param added the prefixes of all headers that the mechanism adds
     */
    private record Format(String name, String origin, String reason, boolean binary, List<String> added) {

        Format(String name, String origin, String reason) {
            this(name, origin, origin + reason, false, List.of(origin));
        }
    }

    private static final List<String> MESSAGING_HEADERS = List.of("dead-letter-", RETRY, "deserialization-failure-");

    private static final List<String> SPRING_HEADERS =
            List.of("kafka_dlt-", "kafka_original-", "kafka_exception-", "kafka_key-exception-", "retry_topic-");

    /** By the header that names the source topic. Rowlock's connector has the headers of SmallRye's. */
    private static final Map<String, Format> FORMATS = Stream.of(
                    new Format(MESSAGING, "dead-letter-", "dead-letter-reason", false, MESSAGING_HEADERS),
                    new Format(
                            MESSAGING,
                            "deserialization-failure-",
                            "deserialization-failure-reason",
                            false,
                            MESSAGING_HEADERS),
                    new Format(SHARE_GROUP, "__dlq.errors.", "message"),
                    new Format("kafka-connect", "__connect.errors.", "exception.message"),
                    new Format("kafka-streams", "__streams.errors.", "message"),
                    new Format(
                            "spring-kafka", "kafka_dlt-original-", "kafka_dlt-exception-message", true, SPRING_HEADERS),
                    new Format("spring-kafka", "kafka_original-", "kafka_exception-message", true, SPRING_HEADERS))
            .collect(Collectors.toUnmodifiableMap(format -> format.origin() + "topic", format -> format));

    /** If several mechanisms have handled the record, the last one counts. */
    public static Optional<DeadLetter> of(IncomingRecord record) {
        List<RecordHeader> headers = record.headers();
        for (int i = headers.size() - 1; i >= 0; i--) {
            Format format = FORMATS.get(headers.get(i).name());
            byte[] topic = headers.get(i).value();
            if (format != null && topic != null) {
                return Optional.of(read(format, new String(topic, UTF_8), headers));
            }
        }
        return Optional.empty();
    }

    private static DeadLetter read(Format format, String topic, List<RecordHeader> headers) {
        // After delayed retries the topic is a retry topic, whose name ends with its delay.
        // With any other topic, the retry headers come from an upstream channel.
        byte[] retried =
                format.name().equals(MESSAGING) && topic.matches(".*_\\d+") ? last(headers, RETRY + "topic") : null;
        String origin = retried == null ? format.origin() : RETRY;
        String source = retried == null ? topic : new String(retried, UTF_8);
        String reason = text(headers, format.reason());
        String group = text(headers, format.origin() + (format.binary() ? "consumer-group" : "group"));
        List<RecordHeader> others = headers.stream()
                .filter(header -> format.added().stream().noneMatch(header.name()::startsWith))
                .toList();
        // A redriven copy that fails again still stands for its original.
        String first =
                source.startsWith(RedriveTopic.PREFIX) ? text(headers, RedriveTopic.HEADER_PREFIX + "topic") : null;
        String place = first == null ? origin : RedriveTopic.HEADER_PREFIX;
        boolean isBinary = format.binary() && first == null;
        Long partition = number(isBinary, last(headers, place + "partition"));
        return new DeadLetter(
                format.name(),
                first == null ? source : first,
                partition == null || partition > Integer.MAX_VALUE ? null : Integer.valueOf(partition.intValue()),
                number(isBinary, last(headers, place + "offset")),
                number(isBinary, last(headers, place + "timestamp")),
                reason,
                group,
                others.stream()
                        .filter(header -> first == null || !isRedriveHeader(header))
                        .toList());
    }

    /** Returns the headers that locate the original of a copy in a redrive topic. */
    List<RecordHeader> redriveHeaders() {
        return partition == null || offset == null
                ? List.of()
                : List.of(
                        redriveHeader("topic", topic),
                        redriveHeader("partition", partition),
                        redriveHeader("offset", offset));
    }

    private static RecordHeader redriveHeader(String name, Object value) {
        return new RecordHeader(
                RedriveTopic.HEADER_PREFIX + name, value.toString().getBytes(UTF_8));
    }

    static boolean isRedriveHeader(RecordHeader header) {
        return REDRIVE_HEADERS.contains(header.name());
    }

    private static @Nullable String text(List<RecordHeader> headers, String name) {
        byte[] value = last(headers, name);
        return value == null ? null : new String(value, UTF_8);
    }

    private static byte @Nullable [] last(List<RecordHeader> headers, String name) {
        byte[] value = null;
        for (RecordHeader header : headers) {
            value = header.name().equals(name) ? header.value() : value;
        }
        return value;
    }

    /** Returns null unless the header has a number of 0 or more. */
    private static @Nullable Long number(boolean isBinary, byte @Nullable [] value) {
        if (value == null) {
            return null;
        }
        long number = -1;
        if (isBinary && (value.length == Integer.BYTES || value.length == Long.BYTES)) {
            number = value.length == Long.BYTES
                    ? ByteBuffer.wrap(value).getLong()
                    : ByteBuffer.wrap(value).getInt();
        } else if (new String(value, UTF_8).matches("[0-9]{1,18}")) {
            number = Long.parseLong(new String(value, UTF_8));
        }
        return number < 0 ? null : number;
    }
}
